// The table of systems, and for each one a function that reads its settings.
#include "planner/input/systems/known_systems.hpp"

#include <algorithm>
#include <set>

#include "planner/base/text/ascii.hpp"

namespace planner::systems {
namespace {

using Found = std::optional<Seat>;

std::string name_of(const Setting* setting) { return setting == nullptr ? std::string() : setting->written; }

bool is_on(const Setting* setting) { return setting != nullptr && !setting->is_off(); }

/// What follows the first `word`; empty if there is none.
std::string_view after(std::string_view text, std::string_view word) {
  const std::size_t at = text.find(word);
  return at == std::string_view::npos ? std::string_view() : text.substr(at + word.size());
}

/// The value of a key in JSON or HCL: a word, or the content of a list.
std::string_view configured(std::string_view text, std::string_view key) {
  std::string_view rest = after(text, key);
  rest.remove_prefix(std::min(rest.find_first_not_of(" \\\"':="), rest.size()));
  return rest.substr(0, rest.starts_with('[') ? rest.find(']') : rest.find_first_of(" \\\"',}\n"));
}

/// The entries of a list of voters that have `mark`. None if a variable may hold further ones.
std::vector<std::string> entries_of(std::string_view list, std::string_view mark) {
  std::vector<std::string> entries;
  for (std::string& entry : split_at(list, ", ;\t\r\n")) {
    if (contains_any(entry, {mark}))
      entries.push_back(std::move(entry));
    else if (entry.starts_with('$'))
      return {};
  }
  return entries;
}

Found etcd(const ProgramSettings& in, std::string_view, std::string_view) {
  if (in.runs({"grpc-proxy", "gateway"}) || contains_any(in.all({"proxy"}), {"on ", "readonly "})) return {};
  const std::string list = in.value({"initial_cluster"});
  std::set<std::string> names;  // a member with two addresses is listed twice
  for (const std::string& entry : entries_of(list, "=")) names.insert(entry.substr(0, entry.find('=')));
  return Seat{.sign = name_of(in.find(
                  {"initial_cluster", "discovery", "discovery_srv", "discovery_token", "cluster_size", "config_file"})),
              .cluster = in.value({"discovery", "discovery_srv", "discovery_token", "initial_cluster_token"}),
              .peers = addresses_in(list),
              .listed = static_cast<int>(names.size()),
              .plain = true};
}

Found zookeeper(const ProgramSettings& in, std::string_view, std::string_view) {
  const Setting *servers = in.find({"zoo_servers", "zookeeper_servers"}), *id = in.find({"my_id", "server_id", "myid"});
  Seat seat{.sign = name_of(servers != nullptr || !contains_any(in.files, {".cfg"}) ? servers : id), .plain = true};
  if (in.value({"peer_type"}) == "observer" || contains_any(in.text, {"peertype=observer"})) seat.weight = 0;
  int position = 0;
  for (const std::string& entry : entries_of(servers == nullptr ? "" : servers->value, ":")) {
    if (std::ranges::count(entry, ':') < 2) continue;  // the address for clients
    const int number = number_in(after(entry, entry.starts_with("server.") ? "server." : "::"), ++position);
    const bool observer = contains_any(entry, {":observer"});
    if (observer && id != nullptr && number_in(id->value, -1) == number) seat.weight = 0;
    if (!observer) ++seat.listed;
    for (std::string& address : addresses_in(entry)) seat.peers.push_back(std::move(address));
  }
  return seat;
}

Found consul(const ProgramSettings& in, std::string_view, std::string_view name) {
  const Setting *expect = in.find({"bootstrap_expect"}), *config = in.find({"local_config"});
  const auto flag = std::ranges::find(in.settings, "server", &Setting::key);
  const bool client = in.value({"agent_mode"}) == "client" || configured(in.text, "\"server\"") == "false" ||
                      (flag != in.settings.end() && flag->is_off());
  const bool by_file = contains_any(name, {"server"}) && contains_any(in.files, {"config", ".json", ".hcl"});
  const int expected = number_in(expect != nullptr ? expect->value : configured(in.text, "bootstrap_expect"));
  const bool server = flag != in.settings.end() || expect != nullptr || expected > 0 || by_file ||
                      configured(in.text, "\"server\"") == "true" || in.value({"agent_mode"}) == "server";
  if (client || !server || in.runs({"-dev"})) return {};
  const Setting* join = in.find({"join", "join_address"});
  const std::string joined = std::string(configured(in.text, "retry_join\"")) + in.all({"join", "join_address"});
  const bool votes =
      !is_on(in.find({"non_voting_member", "read_replica"})) && configured(in.text, "read_replica\"") != "true";
  Seat seat{.cluster = in.value({"datacenter", "dc"}), .peers = addresses_in(joined), .expected = expected};
  if (seat.cluster.empty()) seat.cluster = configured(in.text, "\"datacenter\"");
  if (expected > 1 || join != nullptr || !seat.peers.empty() || (expect != nullptr && expected == 0))
    seat.sign = name_of(expect != nullptr ? expect : join != nullptr ? join : config);
  if (seat.sign.empty() && (expected > 1 || (by_file && expected == 0))) seat.sign = "the configuration of a server";
  seat.weight = votes ? 1 : 0;
  return seat;
}

Found vault(const ProgramSettings& in, std::string_view, std::string_view) {
  const Setting* sign = in.find({"raft_node_id", "raft_path"});
  if (sign == nullptr && contains_any(in.text, {"\"raft\""})) sign = in.find({"local_config"});
  if (in.runs({"-dev", "agent", "proxy"})) return {};
  if (sign == nullptr && !contains_any(in.files + in.text, {"raft"})) {
    // Only with Raft does each of several servers keep data of its own.
    const bool keeps_data = contains_any(in.files, {"/vault/file", "/vault/data"});
    if (!in.runs({"server"}) || !keeps_data || in.find({"local_config"}) != nullptr) return {};
    return Seat{.plain = true};
  }
  Seat seat{.sign = sign == nullptr ? "its Raft storage" : sign->written};
  for (std::string_view rest = in.text; !configured(rest, "leader_api_addr").empty();
       rest = after(rest, "leader_api_addr"))
    for (std::string& peer : addresses_in(configured(rest, "leader_api_addr"))) seat.peers.push_back(std::move(peer));
  if (is_on(in.find({"join_as_non_voter"})) || configured(in.text, "join_as_non_voter") == "true") seat.weight = 0;
  return seat;
}

Found galera(const ProgramSettings& in, std::string_view image, std::string_view) {
  const Words joins{"cluster_address", "cluster_join", "db_service_name"};
  const Words names{"wsrep_cluster_name", "galera_cluster_name", "cluster_name", "group"};
  const Setting* sign = in.find({"wsrep_cluster_address", "galera_cluster_address", "wsrep_new_cluster"});
  const bool own_image = contains_any(image, {"galera", "xtradb-cluster", "pxc", "garb", "mariadb-cluster"});
  const bool by_file = contains_any(in.files, {"galera", "wsrep"}) && contains_any(in.files, {".cnf", "conf.d"});
  if (in.value({"wsrep_on"}) == "off" || in.value({"wsrep_on"}) == "0") return {};
  Seat seat{.sign = name_of(sign != nullptr ? sign : in.find(joins)), .cluster = in.value(names)};
  if (sign == nullptr && !own_image && !by_file && !contains_any(in.text, {"gcomm://"})) return {};
  seat.by_image = seat.sign.empty() && !by_file;
  if (seat.sign.empty()) seat.sign = by_file ? "its configuration file" : "its name";
  const std::string_view url = after(in.text, "gcomm://");
  seat.peers = addresses_in(in.all(joins) + std::string(url.substr(0, url.find_first_of(" \n\"'?"))));
  if (const auto node = std::ranges::find(in.words, "node"); node != in.words.end() && node + 1 != in.words.end())
    seat.peers = addresses_in(node[1]);  // mariadb-galera-swarm: "node tasks.seed,tasks.node"
  seat.weight = number_in(after(in.text, "pc.weight"), 1);
  return seat;
}

Found sentinel(const ProgramSettings& in, std::string_view image, std::string_view name) {
  const Setting* quorum = in.find({"sentinel_quorum", "quorum"});
  const auto is_script = [](const std::string& word) {
    return word.ends_with(".sh") && contains_any(word, {"sentinel"});
  };
  const bool program = in.runs({"redis-sentinel", "valkey-sentinel", "--sentinel"}) ||
                       (contains_any(name, {"sentinel"}) && std::ranges::any_of(in.words, is_script));
  if (!program && !contains_any(image, {"sentinel"}) && quorum == nullptr) return {};
  if (!program && !contains_any(image, {"sentinel"}) && in.runs({"redis-server", "valkey-server"})) return {};
  Seat seat{.sign = quorum != nullptr ? quorum->written
                    : program         ? "its command"
                                      : "its name",
            .cluster = in.value({"master_set", "primary_set", "master_name"}),
            .peers = addresses_in(in.value({"master_host", "primary_host"})),
            .at_least = quorum == nullptr ? 0 : number_in(quorum->value)};
  seat.by_image = quorum == nullptr && !program;
  // sentinel monitor NAME HOST PORT QUORUM
  const std::vector<std::string> monitor = split_at(after(in.text, "sentinel monitor "), " \t\r\n\\\"';>");
  if (monitor.size() < 4) return seat;
  if (!contains_any(monitor[0], {"$"})) seat.cluster = monitor[0];
  if (!contains_any(monitor[1], {"$", "%"})) seat.peers = {monitor[1]};
  seat.at_least = number_in(monitor[3], seat.at_least);
  return seat;
}

Found mongodb(const ProgramSettings& in, std::string_view, std::string_view) {
  if (in.runs({"mongos"}) || in.value({"sharding_mode"}) == "mongos") return {};
  return Seat{.sign = name_of(in.find({"replset", "replica_set_mode", "replica_set_name"})),
              .cluster = in.value({"replset", "replica_set_name"}),
              .peers = addresses_in(in.value({"primary_host"}))};
}

Found rabbitmq(const ProgramSettings& in, std::string_view, std::string_view) {
  const Words joins{"cluster_node_name", "join_cluster_host", "cluster_with", "cluster_nodes", "cluster_node"};
  const Setting* sign = in.find(joins);
  Seat seat{.sign = name_of(sign != nullptr ? sign : in.find({"erlang_cookie", "erl_cookie", "erlang_cookie_file"})),
            .peers = addresses_in(in.all(joins))};
  for (std::string& peer : addresses_in(configured(in.text, "join_cluster "))) seat.peers.push_back(std::move(peer));
  if (seat.sign.empty() && contains_any(in.text, {"join_cluster", "cluster_formation", "cluster_nodes", "setcookie"}))
    seat.sign = "its settings for a cluster";
  if (seat.sign.empty() && contains_any(in.files, {"cookie"})) seat.sign = "its Erlang cookie";
  return seat;
}

Found kafka(const ProgramSettings& in, std::string_view, std::string_view name) {
  const Setting* roles = in.find({"process_roles"});
  if (roles == nullptr && in.find({"quorum_voters"}) == nullptr) return {};  // some images have a default for the roles
  const bool unknown = roles == nullptr || roles->value.empty() || roles->value.starts_with('$');
  if (!unknown && !contains_any(roles->value, {"controller"})) return {};
  const Words lists{"quorum_voters", "initial_controllers", "quorum_bootstrap_servers"};
  const std::vector<std::string> voters = entries_of(in.value({"quorum_voters"}), "@");
  const int id = number_in(in.value({"node_id", "broker_id"}), -1);
  const auto is_own = [&](const std::string& voter) { return number_in(voter, id) == id; };
  return Seat{.sign = name_of(in.find(lists)),
              .cluster = in.value({"cluster_id"}),
              .peers = addresses_in(in.all(lists)),
              .listed = static_cast<int>(voters.size()),
              .weight = id < 0 || voters.empty() || std::ranges::any_of(voters, is_own) ? 1 : 0,
              .guessed = unknown && !contains_any(name, {"controller"})};
}

Found nats(const ProgramSettings& in, std::string_view, std::string_view) {
  const bool streams = is_on(in.find({"js", "jetstream"}));
  const Setting* sign = in.find({"routes", "cluster_name", "cluster"});
  const bool by_file = streams && sign == nullptr && contains_any(in.text + in.files, {"cluster.conf"});
  return Seat{.sign = by_file                  ? "its configuration file"
                      : streams && is_on(sign) ? sign->written
                                               : "",
              .cluster = in.value({"cluster_name"}),
              .peers = addresses_in(in.all({"routes"})),
              .weight = streams ? 1 : 0};
}

Found cockroachdb(const ProgramSettings& in, std::string_view, std::string_view) {
  if (!in.runs({"start"})) return {};
  return Seat{.sign = name_of(in.find({"join"})),
              .cluster = in.value({"cluster_name"}),
              .peers = addresses_in(in.all({"join"})),
              .locality = in.value({"locality"})};
}

constexpr System kSystems[] = {
    {"etcd", "etcd", "etcd", "etcdctl etcdutl", "A majority of the members. Proxies and gateways do not vote.",
     "takes no writes", "https://etcd.io/docs/v3.5/faq/#what-is-failure-tolerance", etcd},
    {"ZooKeeper", "zookeeper zk", "zkserver.sh zookeeper-server-start.sh", "zkcli.sh zookeeper-shell",
     "A majority of the servers. Observers do not vote.", "serves no clients",
     "https://zookeeper.apache.org/doc/current/zookeeperAdmin.html#sc_zkMulitServerSetup", zookeeper},
    {"Consul", "consul", "consul", "",
     "A majority of the servers of a datacenter. Clients and read replicas do not vote.", "takes no writes",
     "https://developer.hashicorp.com/consul/docs/architecture/consensus", consul},
    {"Vault", "vault openbao", "server", "operator",
     "With Raft storage, a majority of the servers. Non-voters and agents do not vote.", "serves no clients",
     "https://developer.hashicorp.com/vault/docs/internals/integrated-storage", vault},
    {"Galera", "galera mariadb mysql percona pxc garb garbd", "mysqld mariadbd garbd",
     "mysql mariadb mysqldump mariadb-dump mariabackup xtrabackup",
     "More than half of the members, by pc.weight. The arbitrator garbd votes.", "refuses queries",
     "https://galeracluster.com/library/documentation/weighted-quorum.html", galera},
    {"Redis Sentinel", "redis valkey sentinel", "redis-sentinel valkey-sentinel --sentinel", "redis-cli valkey-cli",
     "A majority of the Sentinels, and at least their configured quorum.", "cannot fail over",
     "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/", sentinel},
    {"MongoDB", "mongo mongodb", "mongod --replset", "mongo mongosh mongodump mongorestore mongoimport",
     "A majority of the voting members of a replica set, which are at most 7. Arbiters vote, routers do not.",
     "takes no writes", "https://www.mongodb.com/docs/manual/core/replica-set-elections/", mongodb, 7},
    {"RabbitMQ", "rabbitmq", "rabbitmq-server", "rabbitmqctl rabbitmqadmin",
     "A majority of the nodes, for quorum queues, streams and the metadata store Khepri.", "stops its quorum queues",
     "https://www.rabbitmq.com/docs/quorum-queues#availability", rabbitmq},
    {"Kafka", "kafka cp-server confluent-local", "kafka-server-start.sh kafka-server-start run run.sh",
     "kafka-topics kafka-topics.sh kafka-configs kafka-configs.sh",
     "A majority of the KRaft controllers. Brokers do not vote.", "elects no partition leaders",
     "https://kafka.apache.org/documentation/#kraft_voter", kafka},
    {"NATS JetStream", "nats", "nats-server", "", "A majority of the servers that have JetStream enabled.",
     "cannot create or move streams",
     "https://docs.nats.io/running-a-nats-service/configuration/clustering/jetstream_clustering", nats},
    {"CockroachDB", "cockroach cockroachdb", "cockroach cockroach.sh", "",
     "Two of the three replicas of each range: all nodes but one, or with three localities a majority.",
     "refuses queries", "https://www.cockroachlabs.com/docs/stable/architecture/replication-layer", cockroachdb, 3},
};

/// Images that have the name of a system in theirs, and do not run its server.
constexpr std::string_view kTools =
    "exporter ui gui web admin manager console browser viewer keeper navigator express commander insight cli client "
    "box backup operator proxy proxysql haproxy maxscale router template registrator connect rest init setup tools "
    "surveyor streaming dashboard";

/// True if one of the words in `list` is in `text`, which has a space on both sides of each word.
bool has_one_of(std::string_view text, std::string_view list) {
  for (std::size_t begin = 0, end = 0; begin < list.size(); begin = end + 1) {
    end = std::min(list.find(' ', begin), list.size());
    const std::string_view word = list.substr(begin, end - begin);
    for (std::size_t at = text.find(word, 1); at != std::string_view::npos; at = text.find(word, at + 1))
      if (!text::is_ascii_alnum(text[at - 1]) && (text[at + word.size()] < 'a' || text[at + word.size()] > 'z'))
        return true;
  }
  return false;
}

/// True for "etcd-watcher": the last word of a name says what the thing is. False for "cp-zookeeper" and "etcd-arm64".
bool names_another_program(std::string_view image, const System& system) {
  constexpr std::string_view kNeutral =
      "server cluster swarm docker node xtradb arbitrator amd arm aarch alpine debian ubuntu fips custom";
  bool another = false;
  for (const std::string& word : split_at(image, "-_.0123456789"))
    if (has_one_of(" " + word + " ", system.images))
      another = false;
    else if (word.size() > 3 && !has_one_of(" " + word + " ", kNeutral))
      another = true;
  return another;
}

/// For a service that may be no server: its image alone then shows no cluster.
void ask_for_settings(Seat& seat) {
  seat.plain = false;
  if (seat.by_image) seat.sign.clear();
}

bool runs_one_of(const ProgramSettings& settings, std::string_view list) {
  return std::ranges::any_of(split_at(list, " "), [&](const std::string& name) { return settings.runs({name}); });
}

}  // namespace

std::span<const System> known_systems() { return kSystems; }

const System* find_system(std::string_view name) {
  const System* found = std::ranges::find(kSystems, name, &System::name);
  return found == std::ranges::end(kSystems) ? nullptr : found;
}

std::optional<Server> server_of(const model::Service& service) {
  if (service.is_job() || service.placeholder) return {};
  const std::string name = text::lower_case(service.declared_name());
  std::string image = image_word(service);
  if (image.empty()) image = name;  // it is built from a Dockerfile
  const std::string words = " " + image + " " + (image.starts_with('$') ? name + " " : "");
  if (has_one_of(words, kTools)) return {};
  std::optional<ProgramSettings> settings;
  for (const System& system : kSystems) {
    const bool by_image = has_one_of(words, system.images);
    if (!by_image && service.command.empty() && service.entrypoint.empty()) continue;
    if (!settings) settings = settings_of(service);
    const bool started = runs_one_of(*settings, system.servers);
    if (!started && (!by_image || runs_one_of(*settings, system.clients))) continue;
    // In an image of another name, only the first word of the command counts, and only if it names the system.
    const bool first = !settings->words.empty() && has_one_of(" " + settings->words.front() + " ", system.images);
    const bool unmistakable = settings->runs({"mongod", "garbd", "zkserver.sh", "zookeeper-server-start.sh"}) ||
                              (system.seat == etcd && settings->find({"initial_cluster"}) != nullptr);
    if (!by_image && !first && !unmistakable) continue;
    Found seat = system.seat(*settings, by_image ? image : "", name);
    if (!seat) continue;
    if (!started && !image.starts_with('$') && names_another_program(image_word(service), system))
      ask_for_settings(*seat);
    return Server{&system, std::move(*seat)};
  }
  return {};
}

}  // namespace planner::systems
