#include "tests/unit/cli/applying/model_machines.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <sstream>

#include "cli/commands/commands.hpp"

namespace cli::swarm_model {
namespace {

struct Killed {};

Words words_in(const std::string& text) {
  std::istringstream stream(text);
  return {std::istream_iterator<std::string>(stream), {}};
}

HttpReply engine_error(const std::string& message) { return {503, nlohmann::json{{"message", message}}.dump()}; }

}  // namespace

Machines::Machines(const std::vector<Node>& nodes, const std::vector<Service>& services) : swarm(nodes, services) {
  commands["synced"] = [this](const Node& node) { return swarm.has_caught_up(node) ? 0 : 1; };
}

Node& Machines::machine(const std::string& name) {
  const auto other = reached_as.find(name);
  return swarm.node(other != reached_as.end() ? other->second : name.empty() ? context : name);
}

void Machines::record(const std::string& what, const std::string& name) {
  swarm.log.push_back(what + " " + name);
  if (after_change(swarm.log.back())) throw Killed();
}

std::string Machines::changed(const std::string& what) const {
  Words names;
  for (const std::string& entry : swarm.log)
    if (entry.starts_with(what + " ")) names.push_back(entry.substr(what.size() + 1));
  return fmt::format("{}", fmt::join(names, " "));
}

void Machines::update_node(Node& node, const std::string& body) {
  const nlohmann::json spec = nlohmann::json::parse(body);
  const Node before = node;
  swarm.by_program(
      [&] {
        node.labels = spec["Labels"].get<Labels>();
        node.role = spec["Role"];
        node.availability = spec["Availability"];
        ++node.version;
      },
      is_migrating_);
  if (node.role != before.role) return record(node.role == "manager" ? "promote" : "demote", node.name);
  record(node.labels != before.labels ? "label" : node.availability, node.name);
}

void Machines::update_service(Service& service, const std::string& body) {
  const nlohmann::json spec = nlohmann::json::parse(body);
  const nlohmann::json& config = spec["UpdateConfig"];
  service.policy = {config["Parallelism"], config["Order"], config["FailureAction"]};
  service.labels = spec["Labels"].get<Labels>();
  service.labels.erase("com.docker.stack.namespace");
  ++service.version;
  const int forced = spec["TaskTemplate"]["ForceUpdate"];
  if (forced == std::exchange(service.forced, forced)) return record("restore", service.name);
  service.update = "updating";
  swarm.update_is_blamed = true;
  record("force", service.name);
}

HttpReply Machines::write_to_swarm(const HttpRequest& request) {
  std::string path = request.path;
  std::ranges::replace_if(
      path, [](char letter) { return letter == '/' || letter == '?' || letter == '='; }, ' ');
  const Words parts = words_in(path);  // nodes ID update version N
  if (refused_writes-- > 0) return engine_error("update out of sequence");
  if (request.method == "DELETE") {
    Node& node = swarm.node(parts[1]);
    if (node.role == "manager") return engine_error("node is a cluster manager and is a member of the raft cluster");
    swarm.by_program([&] { node.listed = false; }, true);
    record("remove", node.name);
  } else if (std::stoi(parts[4]) !=
             (parts[0] == "nodes" ? swarm.node(parts[1]).version : swarm.service(parts[1]).version)) {
    return engine_error("update out of sequence");
  } else if (parts[0] == "nodes") {
    update_node(swarm.node(parts[1]), request.body);
  } else {
    update_service(swarm.service(parts[1]), request.body);
  }
  return lost_replies-- > 0 ? HttpReply{.failure = "the connection was closed"} : HttpReply{200, "{}"};
}

HttpReply Machines::answer(const Node& node, const HttpRequest& request) {
  if (request.path == "/nodes") {
    swarm.tick();
    before_look();
  }
  if (!node.up) return {.failure = "ssh: connect to host port 22: Connection timed out", .refused = true};
  if (request.path == "/info") return {200, info_json(node)};
  if (!node.member || node.role != "manager") return engine_error("This node is not a swarm manager.");
  if (!swarm.has_quorum()) return engine_error("The swarm does not have a leader.");
  if (request.method != "GET") return write_to_swarm(request);
  if (request.path == "/nodes") return {200, nodes_json(swarm)};
  if (request.path == "/services") return {200, services_json(swarm)};
  if (request.path == "/tasks") return {200, tasks_json(swarm)};
  return {200, request.path == "/swarm" ? R"({"JoinTokens": {"Worker": "TOKEN"}})" : "[]"};
}

void Machines::restart(Node& node) {
  const auto runs_there = [&](const Task& task) { return task.node == &node && task.state == "running"; };
  if (node.availability != "drain" || (node.is_ready() && std::ranges::any_of(swarm.tasks, runs_there)))
    swarm.harm.insert("undrained " + node.name);
  swarm.by_program([&] { node.up = false; });
}

Outcome Machines::run_shell(Node& node, const std::string& command) {
  if (command.starts_with("install ")) {
    restart(node);
    node.engine = words_in(command)[1];
    node.up = true;
    record("install", node.name);
    return {};
  }
  Outcome outcome{.code = commands.at(command)(node), .out = "said " + command, .err = {}};
  if (command != "synced") record(command, node.name);
  return outcome;
}

Outcome Machines::run_on(Node& node, const Words& words) {
  constexpr int kRebootTicks = 6;
  const std::string line = fmt::format("{}", fmt::join(words, " "));
  if (!node.up || unreachable_once.erase(words.back()) > 0)
    return {.code = kNoConnection, .out = {}, .err = "ssh: connect to host port 22: Connection timed out"};
  if (words.front() == "sh") return run_shell(node, words[2]);
  Outcome outcome;
  if (line == "sudo -n systemctl reboot") {
    restart(node);
    node.back_at = swarm.now + kRebootTicks;
    outcome.code = kNoConnection;
    record("reboot", node.name);
  } else if (line == "docker swarm leave") {
    swarm.by_program([&] { node.member = false; }, true);
    record("leave", node.name);
  } else {
    outcome.code = line == "docker node ls --quiet" && !swarm.has_quorum() ? 1 : 0;
    outcome.out = std::map<std::string, std::string>{
        {"id -u", "1000\n"},
        {"cat /proc/sys/kernel/random/boot_id", fmt::format("{}-{}\n", node.id, node.boots)},
        {"docker info --format {{json .}}", info_json(node)},
        {"docker node ls --quiet",
         ""}}.at(line);
  }
  return outcome;
}

void Machines::join(Node& node) {
  node.member = node.listed = true;
  node.availability = "drain";
  node.role = "worker";
  node.labels.clear();
  record("join", node.name);
}

Surroundings Machines::surroundings() {
  Surroundings around;
  around.ask = [this](const std::string& name, std::span<const HttpRequest> requests) {
    std::vector<HttpReply> replies;
    for (const HttpRequest& request : requests) replies.push_back(answer(machine(name), request));
    return replies;
  };
  around.refuse = [](const HttpReply&) {};
  around.find_ways = [](const auto&...) {};
  around.run = [this](const std::string& name, const Words& words, double) { return run_on(machine(name), words); };
  around.follow = [this](const std::string& name, const Words& words, const TakeLine& take) {
    const Outcome outcome = run_on(machine(name), words);
    take(outcome.out + outcome.err);
    return outcome.code;
  };
  around.join = [this](const std::string& name, const std::string& token, const std::string& manager) {
    Outcome outcome;
    if (token == "TOKEN" && manager.ends_with(":2377") && machine(name).up)
      join(machine(name));
    else
      outcome.code = 1;
    return outcome;
  };
  around.now = [this] { return swarm.now; };
  around.pause = [this](double seconds) {
    for (seconds_left_over_ += seconds; seconds_left_over_ >= 1; --seconds_left_over_) swarm.tick();
  };
  return around;
}

Ended Machines::run(std::vector<std::string> arguments) {
  const bool is_labelling = arguments.front() == "labels";
  is_migrating_ = is_labelling || arguments.front() == "migrate";
  arguments.emplace_back("--apply");
  if (!is_labelling) arguments.insert(arguments.end(), {"--timeout", "60"});
  const Arguments parsed = parse_arguments(arguments).arguments.value();
  std::istringstream in;
  std::ostringstream out;
  Streams streams{in, out, out};
  Ended ended;
  try {
    ended.code = number_of(is_labelling    ? apply_steps(std::get<PrintArguments>(parsed), surroundings(), streams)
                           : is_migrating_ ? apply_steps(std::get<MigrateArguments>(parsed), surroundings(), streams)
                                           : apply_steps(std::get<MaintainArguments>(parsed), surroundings(), streams));
  } catch (const Error& error) {
    out << error.what();
    ended.code = number_of(error.exit_code);
  } catch (const Killed&) {
    ended.code = kKilled;
  }
  ended.output = fmt::format("{}", fmt::join(words_in(out.str()), " "));
  return ended;
}

std::vector<Node> nodes(const std::string& names, const Labels& labels) {
  std::vector<Node> all;
  for (const std::string& word : words_in(names)) {
    Node node{.name = word.substr(0, 2), .role = word.ends_with('*') ? "manager" : "worker", .labels = labels};
    node.id = "id" + node.name;
    node.labels.insert(
        {{"region", node.region()}, {"zone", node.region() + "." + word.substr(0, 1)}, {"role", node.role}});
    all.push_back(node);
  }
  return all;
}

std::vector<Node> balancers(const std::string& names) { return nodes(names, {{"role", "loadbalancer"}}); }

std::vector<Node> drained(std::vector<Node> all) {
  for (Node& node : all) node.availability = "drain";
  return all;
}

std::vector<Node> outside(const std::string& names) {
  std::vector<Node> all = nodes(names);
  for (Node& node : all) node.listed = node.member = false;
  return all;
}

std::vector<Node> operator+(std::vector<Node> first, const std::vector<Node>& second) {
  first.insert(first.end(), second.begin(), second.end());
  return first;
}

Service with_volume(Service service) {
  service.mounts = {{"volume", service.image.starts_with("postgres") ? "/var/lib/postgresql/data" : "/data"}};
  return service;
}

Service etcd(const std::string& name, const std::string& constraint, std::optional<int> replicas) {
  return with_volume({.name = name,
                      .image = "etcd:v3.5.9",
                      .replicas = replicas,
                      .constraints = {constraint},
                      .arguments = {"etcd", "--data-dir=/data",
                                    "--initial-cluster=a=http://etcd1:2380,b=http://etcd2:2380,c=http://etcd3:2380"}});
}

std::vector<Service> pinned_etcd(const std::vector<Service>& more) {
  std::vector<Service> all{etcd("shop_etcd1", "node.hostname == a2"), etcd("shop_etcd2", "node.hostname == b2"),
                           etcd("shop_etcd3", "node.hostname == c2")};
  all.insert(all.end(), more.begin(), more.end());
  return all;
}

Service web(int replicas) { return {.name = "shop_web", .replicas = replicas, .constraints = {kOnWorkers}}; }

}  // namespace cli::swarm_model
