// Reads the settings of the systems whose members vote.
#include <algorithm>
#include <set>

#include "planner/base/text/ascii.hpp"
#include "planner/input/systems/nested_settings.hpp"
#include "planner/input/systems/read_settings.hpp"

namespace planner::systems::read {
namespace {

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

/// ZOOKEEPER_WEIGHTS="3;1;1", or weight.1=3. They count only together with groups.
void add_zookeeper_weight(const ProgramSettings& in, int id, Seat& seat) {
  const std::vector<std::string> groups = split_at(in.value({"zookeeper_groups"}), ";");
  if (groups.empty() && !has_word(in.text, {"group."})) return;
  const std::vector<std::string> weights = split_at(in.value({"zookeeper_weights"}), ";");
  const bool weighted = !weights.empty() || has_word(in.text, {"weight."});
  if (groups.size() > 1 || has_word(in.text, {"group.2"}))
    seat.doubt = "its servers vote in several groups, which swarmplan does not count";
  else if (id < 1 && weighted)
    seat.doubt = "its servers have weights, and the settings do not show which one has which";
  else if (seat.weight > 0)
    seat.weight = id > 0 && id <= std::ssize(weights)
                      ? number_in(weights[static_cast<std::size_t>(id - 1)], 1)
                      : number_in(after(in.text, "weight." + std::to_string(id) + "="), 1);
}

/// The outer tiers of a locality, as far as they name a zone or a larger place.
std::string zone_of_locality(const std::string& locality) {
  std::string zone;
  for (const std::string& tier : split_at(locality, ",")) {
    const std::string key = tier.substr(0, tier.find('='));
    if (!has_word(key, {"region", "zone", "az", "dc", "datacenter", "country", "cloud", "provider", "site"}) ||
        contains_any(tier, {"{{", "$"}))
      break;
    zone += tier + ",";
  }
  return zone;
}

/// Of a server of Kafka: whether it votes, and whether it has partitions.
Seat seat_by_roles(const ProgramSettings& in, std::string_view name) {
  const Setting* roles = in.find({"process_roles"});
  const Setting* zookeeper = in.find({"zookeeper_connect"});
  const bool named_by_host = in.image.starts_with("wurstmeister/");  // the name of its data folder
  if (roles == nullptr && in.find({"quorum_voters"}) == nullptr)     // some images have a default for the roles
    return Seat{.sign = name_of(zookeeper),
                .cluster = std::string(after(in.value({"zookeeper_connect"}), "/")),
                .peers = addresses_in(in.value({"zookeeper_connect"})),
                .weight = 0,
                .named_by_host = named_by_host};
  const bool unknown = roles == nullptr || roles->value.empty() || roles->value.starts_with('$');
  const bool controller = unknown || has_word(roles->value, {"controller"});
  const Words lists{"quorum_voters", "initial_controllers", "quorum_bootstrap_servers"};
  const std::vector<std::string> voters = entries_of(in.value({"quorum_voters"}), "@");
  const int id = number_in(in.value({"node_id", "broker_id"}), -1);
  const auto is_own = [&](const std::string& voter) { return number_in(voter, id) == id; };
  return Seat{
      .sign = name_of(in.find(lists)),
      .cluster = in.value({"cluster_id"}),
      .peers = addresses_in(in.all(lists)),
      .listed = static_cast<int>(voters.size()),
      .weight = controller && (id < 0 || voters.empty() || std::ranges::any_of(voters, is_own)) ? 1 : 0,
      .guessed = unknown && !has_word(name, {"controller", "controllers"}),
      .holds_data = unknown ? !has_word(name, {"controller", "controllers"}) : has_word(roles->value, {"broker"})};
}

/// Names often join it to another word: "rsarbiter1".
bool is_named_as_arbiter(std::string_view name) {
  return has_word(name, {"arb"}) || std::ranges::any_of(split_at(name, "-_.0123456789"), [](const std::string& word) {
           return word.ends_with("arbiter") || word.ends_with("arbiters");
         });
}

}  // namespace

Found etcd(const ProgramSettings& in, std::string_view, std::string_view) {
  const auto makes_proxy = [](const Setting& each) {
    return (each.key == "proxy" || each.key == "etcd_proxy") && (each.value == "on" || each.value == "readonly");
  };
  if (in.runs({"grpc-proxy", "gateway"}) || std::ranges::any_of(in.settings, makes_proxy)) return {};
  const std::string list = in.value({"initial_cluster"});
  std::set<std::string> names;  // a member with two addresses is listed twice
  for (const std::string& entry : entries_of(list, "=")) names.insert(entry.substr(0, entry.find('=')));
  return Seat{.sign = name_of(in.find(
                  {"initial_cluster", "discovery", "discovery_srv", "discovery_token", "cluster_size", "config_file"})),
              .cluster = in.value({"discovery", "discovery_srv", "discovery_token", "initial_cluster_token"}),
              .peers = addresses_in(list),
              .listed = static_cast<int>(names.size()),
              .plain = true,
              .silent_alone = in.find({"listen_metrics_urls"}) == nullptr};
}

Found zookeeper(const ProgramSettings& in, std::string_view, std::string_view) {
  const Setting *servers = in.find({"zoo_servers", "zookeeper_servers"}), *id = in.find({"my_id", "server_id", "myid"});
  Seat seat{.sign = name_of(servers != nullptr || !has_word(in.files, {".cfg"}) ? servers : id), .plain = true};
  if (in.value({"peer_type"}) == "observer" || has_word(in.text, {"peertype=observer"})) seat.weight = 0;
  int position = 0;
  for (const std::string& entry : entries_of(servers == nullptr ? "" : servers->value, ":")) {
    if (std::ranges::count(entry, ':') < 2) continue;  // the address for clients
    const int number = number_in(after(entry, entry.starts_with("server.") ? "server." : "::"), ++position);
    const bool observer = has_word(entry, {":observer"});
    if (observer && id != nullptr && number_in(id->value, -1) == number) seat.weight = 0;
    if (!observer) ++seat.listed;
    for (std::string& address : addresses_in(entry)) seat.peers.push_back(std::move(address));
  }
  add_zookeeper_weight(in, id == nullptr ? 0 : number_in(id->value), seat);
  return seat;
}

Found consul(const ProgramSettings& in, std::string_view, std::string_view name) {
  const Setting *expect = in.find({"bootstrap_expect"}), *config = in.find({"local_config"});
  const auto flag = std::ranges::find(in.settings, "server", &Setting::key);
  const bool client = in.value({"agent_mode"}) == "client" || configured(in.text, "\"server\"") == "false" ||
                      (flag != in.settings.end() && flag->is_off());
  const bool by_file =
      has_word(name, {"server", "servers"}) && has_word(in.files, {"config", "configs", ".json", ".hcl"});
  const int expected = number_in(expect != nullptr ? expect->value : configured(in.text, "bootstrap_expect"));
  const bool server = flag != in.settings.end() || expect != nullptr || expected > 0 || by_file ||
                      configured(in.text, "\"server\"") == "true" || in.value({"agent_mode"}) == "server" ||
                      has_word(in.image, {"bitnami", "bitnamilegacy", "bitnamisecure"});  // there it is the default
  if (client || !server || in.runs({"-dev"})) return {};
  const Setting* join = in.find({"join", "join_address"});
  const std::string joined = std::string(configured(in.text, "retry_join\"")) + in.all({"join", "join_address"});
  const bool votes = !is_on(with_nested_settings(in).find({"non_voting_member", "non_voting_server", "read_replica"}));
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
  if (sign == nullptr && !has_word(in.files + in.text, {"raft"})) {
    // Only with Raft does each of several servers keep data of its own.
    const bool keeps_data = has_word(in.files, {"/vault/file", "/vault/data", "/openbao/file", "/openbao/data"});
    if (!in.runs({"server"}) || !keeps_data || in.find({"local_config"}) != nullptr) return {};
    return Seat{.plain = true};
  }
  Seat seat{.sign = sign == nullptr ? "its Raft storage" : sign->written};
  for (std::string_view rest = in.text; !configured(rest, "leader_api_addr").empty();
       rest = after(rest, "leader_api_addr"))
    for (std::string& peer : addresses_in(configured(rest, "leader_api_addr"))) seat.peers.push_back(std::move(peer));
  if (is_on(with_nested_settings(in).find({"join_as_non_voter"}))) seat.weight = 0;
  return seat;
}

Found galera(const ProgramSettings& in, std::string_view image, std::string_view) {
  const Words joins{"cluster_address", "cluster_join", "db_service_name"};
  const Words names{"wsrep_cluster_name", "galera_cluster_name", "cluster_name", "group"};
  const Setting* sign = in.find({"wsrep_cluster_address", "galera_cluster_address", "wsrep_new_cluster"});
  const bool own_image = has_word(image, {"galera", "xtradb-cluster", "pxc", "garb", "mariadb-cluster"});
  const bool by_file = has_word(in.files, {"galera", "wsrep"}) && has_word(in.files, {".cnf", "conf.d"});
  if (in.value({"wsrep_on"}) == "off" || in.value({"wsrep_on"}) == "0") return {};
  Seat seat{.sign = name_of(sign != nullptr ? sign : in.find(joins)), .cluster = in.value(names)};
  if (sign == nullptr && !own_image && !by_file && !has_word(in.text, {"gcomm://"})) return {};
  seat.by_image = seat.sign.empty() && !by_file;
  if (seat.sign.empty()) seat.sign = by_file ? "its configuration file" : "its name";
  const std::string_view url = after(in.text, "gcomm://");
  seat.peers = addresses_in(in.all(joins) + std::string(url.substr(0, url.find_first_of(" \n\"'?"))));
  if (const auto node = std::ranges::find(in.words, "node"); node != in.words.end() && node + 1 != in.words.end())
    seat.peers = addresses_in(node[1]);  // mariadb-galera-swarm: "node tasks.seed,tasks.node"
  seat.weight = number_in(after(in.text, "pc.weight"), 1);
  seat.holds_data = !in.runs({"garbd"}) && !has_word(image, {"garb", "garbd", "arbitrator"});
  const ProgramSettings all = with_nested_settings(in);
  if (const Setting* split = all.find({"pc_ignore_sb"}); split != nullptr && split->is_true())
    seat.voting = Voting::half;
  if (const Setting* any = all.find({"pc_ignore_quorum"}); any != nullptr && any->is_true())
    seat.voting = Voting::any_one;
  return seat;
}

Found sentinel(const ProgramSettings& in, std::string_view image, std::string_view name) {
  const Setting* quorum = in.find({"sentinel_quorum", "quorum"});
  const auto is_script = [](const std::string& word) { return word.ends_with(".sh") && has_word(word, {"sentinel"}); };
  const bool program = in.runs({"redis-sentinel", "valkey-sentinel", "--sentinel", "sentinel.conf"}) ||
                       (has_word(name, {"sentinel"}) &&
                        (std::ranges::any_of(in.words, is_script) || has_word(in.files, {"sentinel.conf"})));
  if (!program && !has_word(image, {"sentinel"}) && quorum == nullptr) return {};
  if (!program && !has_word(image, {"sentinel"}) &&
      (in.runs({"redis-server", "valkey-server"}) || !has_word(name, {"sentinel"})))
    return {};  // the data servers often share the variables
  Seat seat{.sign = quorum != nullptr ? quorum->written
                    : program         ? "its command"
                                      : "its name",
            .cluster = in.value({"master_set", "primary_set", "master_name"}),
            .peers = addresses_in(in.value({"master_host", "primary_host"})),
            .at_least = quorum == nullptr ? 0 : number_in(quorum->value)};
  seat.by_image = quorum == nullptr && !program;
  const auto times = [&](std::string_view word) { return std::ranges::count(in.words, word); };
  const auto sentinels = times("--sentinel");  // each of these makes one server a Sentinel
  seat.beside_server = (sentinels > 0 || in.runs({"redis-sentinel", "valkey-sentinel"})) &&
                       times("redis-server") + times("valkey-server") > sentinels;
  seat.needs_names = is_on(with_nested_settings(in).find({"announce_hostnames"}));  // else the primary tells addresses
  if (quorum != nullptr && quorum->value.starts_with('$')) seat.doubt = value_not_shown(*quorum);
  // sentinel monitor NAME HOST PORT QUORUM
  const std::vector<std::string> monitor = split_at(after(in.text, "sentinel monitor "), " \t\r\n\\\"';>");
  if (monitor.size() < 4) return seat;
  if (!contains_any(monitor[0], {"$"})) seat.cluster = monitor[0];
  if (!contains_any(monitor[1], {"$", "%"})) seat.peers = {monitor[1]};
  seat.at_least = number_in(monitor[3], seat.at_least);
  return seat;
}

Found mongodb(const ProgramSettings& in, std::string_view, std::string_view name) {
  if (in.runs({"mongos"}) || in.value({"sharding_mode"}) == "mongos") return {};
  const std::string mode = in.value({"replica_set_mode"});
  Seat seat{.sign = name_of(in.find({"replset", "replica_set_mode", "replica_set_name"})),
            .cluster = in.value({"replset", "replica_set_name"}),
            .peers = addresses_in(in.value({"primary_host"})),
            .holds_data = mode != "arbiter" && !is_named_as_arbiter(name),
            .may_lead = mode != "hidden"};
  if (mode.starts_with('$')) seat.doubt = value_not_shown(*in.find({"replica_set_mode"}));
  return seat;
}

Found rabbitmq(const ProgramSettings& in, std::string_view, std::string_view) {
  const Words joins{"cluster_node_name", "join_cluster_host", "cluster_with", "cluster_nodes", "cluster_node"};
  const Setting* sign = in.find(joins);
  Seat seat{.sign = name_of(sign != nullptr ? sign : in.find({"erlang_cookie", "erl_cookie", "erlang_cookie_file"})),
            .peers = addresses_in(in.all(joins))};
  for (std::string& peer : addresses_in(configured(in.text, "join_cluster "))) seat.peers.push_back(std::move(peer));
  if (seat.sign.empty() && has_word(in.text, {"join_cluster", "cluster_formation", "cluster_nodes", "setcookie"}))
    seat.sign = "its settings for a cluster";
  if (seat.sign.empty() && has_word(in.files, {"cookie", "erlangcookie"})) seat.sign = "its Erlang cookie";
  const bool has_quorum_queues = number_in(after(in.image, ":3."), 8) >= 8;
  if (!has_quorum_queues) seat.voting = has_word(in.text, {"pause_minority"}) ? Voting::majority : Voting::any_one;
  seat.holds_data = has_quorum_queues;
  if (!has_quorum_queues) seat.assumption = "a policy mirrors each queue to all nodes (by default it has one copy)";
  return seat;
}

Found kafka(const ProgramSettings& in, std::string_view, std::string_view name) {
  constexpr int kLogCopies = 3, kLogCopiesNeeded = 2;  // Kafka's defaults, which count once the settings name a log
  Seat seat = seat_by_roles(in, name);
  seat.copies_needed = number_in(in.value({"min_insync_replicas"}));
  for (const std::string log : {"transaction_state_log", "share_coordinator_state_topic"}) {
    const std::string copies = in.value({log + "_replication_factor"}), needed = in.value({log + "_min_isr"});
    if (copies.empty() && needed.empty()) continue;
    seat.own_data.push_back({std::max(1, number_in(copies, kLogCopies)), number_in(needed, kLogCopiesNeeded)});
  }
  for (const std::string& topic : split_at(in.value({"kafka_create_topics"}), ", \n"))  // NAME:PARTITIONS:COPIES
    if (const std::vector<std::string> fields = split_at(topic, ":"); fields.size() > 2 && number_in(fields[2]) > 0)
      seat.own_data.push_back({number_in(fields[2])});
  return seat;
}

/// A seed opens its ports only once the other seeds have answered.
Found redpanda(const ProgramSettings& in, std::string_view, std::string_view) {
  return Seat{.silent_alone = addresses_in(in.all({"seeds"})).size() > 1};
}

Found nats(const ProgramSettings& in, std::string_view, std::string_view) {
  const bool streams = is_on(in.find({"js", "jetstream"}));
  const Setting* sign = in.find({"routes", "cluster_name", "cluster"});
  const bool by_file = streams && sign == nullptr && has_word(in.text + in.files, {"cluster.conf"});
  if (!streams) return {};
  return Seat{.sign = by_file       ? "its configuration file"
                      : is_on(sign) ? sign->written
                                    : "",
              .cluster = in.value({"cluster_name"}),
              .peers = addresses_in(in.all({"routes"}))};
}

Found cockroachdb(const ProgramSettings& in, std::string_view, std::string_view) {
  if (!in.runs({"start"})) return {};
  return Seat{.sign = name_of(in.find({"join"})),
              .cluster = in.value({"cluster_name"}),
              .peers = addresses_in(in.all({"join"})),
              .locality = zone_of_locality(in.value({"locality"}))};
}

}  // namespace planner::systems::read
