// The spec that `import` writes describes the same layout as the dump, in all that both can say.
#include "planner/input/live/import_spec.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>
#include <nlohmann/json.hpp>
#include <random>
#include <set>

#include "planner/base/docker/arch.hpp"
#include "planner/base/docker/constraint.hpp"
#include "planner/base/model/node_labels.hpp"
#include "planner/commands/pipeline/compare_swarm.hpp"
#include "planner/input/layout/format_spec.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "planner/input/live/live_cluster.hpp"
#include "planner/input/live/read_dump.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "tests/support/outcome.hpp"
#include "tests/support/dumps.hpp"
#include "tests/support/random_cases.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::import_spec_test {
namespace {

using Json = nlohmann::ordered_json;

model::Cluster running(const live::Swarm& dump) { return live::make_cluster(dump, live::find_places(dump, {})); }

std::string import(const std::string& json) {
  const live::DumpReading reading = live::read_dump(json, "swarm.json");
  REQUIRE(reading.dump);
  return layout::format_spec(live::import_spec(*reading.dump, running(*reading.dump)));
}

model::Cluster read(const std::string& spec) {
  layout::Reading reading = read_with_services(spec, "cluster.toml");
  CAPTURE(spec);
  for (const text::Finding& finding : reading.findings) FAIL_CHECK(finding.where.line << ": " << finding.message);
  REQUIRE(reading.cluster);
  return std::move(*reading.cluster);
}

/// All that a node is, but its places.
std::string described(const model::Cluster& cluster, model::NodeIndex index) {
  const model::Node& node = cluster.topology.nodes[index];
  const model::Pool& pool = cluster.topology.pools[node.pool];
  std::string text = fmt::format("{} {} {} {} {} {} {}", model::name_of(pool.role), model::name_of(pool.availability),
                                 pool.cpus.value_or(0), pool.memory.value_or(0) >> 20, docker::reported_arch(pool.arch),
                                 pool.engine, node.address);
  for (const auto& [kind, amount] : pool.generic) text += fmt::format(" {}={}", kind, amount);
  for (const auto& [key, value] : model::labels_of_pool(cluster.topology, node.pool))
    text += fmt::format(" {}={}", key, value);
  return text;
}

/// For each node the number of the first node with which it shares its place of that level; nodes by name.
std::map<std::string, std::string> neighbours(const model::Cluster& cluster, model::Level level) {
  std::map<model::PlaceIndex, std::string> first;
  std::map<std::string, model::PlaceIndex> places;
  for (const model::NodeIndex node : cluster.topology.nodes.indices()) {
    const auto place = model::ancestor(cluster.topology, model::place_of(cluster.topology, node), level);
    if (!place) continue;
    const std::string& id = cluster.topology.nodes[node].id;
    places.emplace(id, *place);
    const auto [found, fresh] = first.emplace(*place, id);
    if (!fresh && id < found->second) found->second = id;
  }
  std::map<std::string, std::string> result;
  for (const auto& [id, place] : places) result.emplace(id, first.at(place));
  return result;
}

std::string described(const model::Service& service) {
  std::set<std::string> constraints;  // one that is there twice means the same as once
  for (const std::string& text : values_of(service.constraints)) {
    const docker::Constraint constraint = *docker::parse_constraint(text);
    constraints.insert(constraint.key + (constraint.equal ? "==" : "!=") + constraint.value);
  }
  const model::Resources reserve = service.reserve.value_or(model::Resources{});
  const std::string image = service.image->substr(0, service.image->find('@'));
  return fmt::format("{} {} {} [{}] [{}] {} {} {}", image, service.is_global(), service.count(),
                     fmt::join(constraints, ","), fmt::join(values_of(service.preferences), ","),
                     service.max_per_node.value_or(0), reserve.cpus.value_or(0), reserve.memory.value_or(0));
}

void check_same(const std::string& json) {
  const live::Swarm dump = *live::read_dump(json, "swarm.json").dump;
  const model::Cluster before = running(dump);
  const std::string spec = layout::format_spec(live::import_spec(dump, before));
  CAPTURE(json);
  CAPTURE(spec);
  CHECK(layout::format_spec(spec) == spec);
  const model::Cluster after = read(spec);
  REQUIRE(after.topology.nodes.size() == before.topology.nodes.size());
  std::map<std::string, model::NodeIndex> nodes;
  for (const model::NodeIndex node : after.topology.nodes.indices()) nodes.emplace(after.topology.nodes[node].id, node);
  for (const model::NodeIndex node : before.topology.nodes.indices()) {
    const std::string& name = before.topology.nodes[node].id;
    CAPTURE(name);
    REQUIRE(nodes.contains(name));
    CHECK(described(after, nodes.at(name)) == described(before, node));
  }
  for (const model::Level level : live::kPlaceLevels) {
    const std::map<std::string, std::string> all = neighbours(after, level);
    for (const auto& [node, first] : neighbours(before, level)) CHECK(all.at(node) == first);
  }
  const pipeline::DriftAnswer drift = pipeline::find_drift({{"cluster.toml", spec}, {"swarm.json", json}});
  CAPTURE(drift.content);
  CHECK(drift.findings.empty());
  CHECK_FALSE(drift.differs);
  std::map<std::string, std::string> services;
  const stackfile::Stack stack = stackfile::make_stack(after);
  for (const model::Service& service : stack.services) services.emplace(service.name, described(service));
  const bool has_zone_label =
      std::ranges::any_of(dump.nodes, [](const live::Node& node) { return !live::label_of(node, "zone").empty(); });
  for (model::Service service : stackfile::make_stack(before).services) {
    // The default spread is not carried over if no node has its label.
    if (!has_zone_label && service.spread() == std::vector<std::string>{"zone"}) service.preferences.clear();
    const std::string name = service.name.starts_with("shop_") ? service.name.substr(5) : service.name;
    CAPTURE(name);
    REQUIRE(services.contains(name));
    CHECK(services.at(name) == described(service));
  }
}

TEST_CASE("pools where nodes are alike and count up, names where they are not") {
  std::vector<TestNode> nodes;
  for (const std::string zone : {"a", "b"}) {
    for (int i = 1; i <= 3; ++i) nodes.push_back({zone + "-wrk-" + std::to_string(i), false, {{"zone", zone}}});
    nodes.push_back({zone + "-boss", true, {{"zone", zone}}});
  }
  nodes.push_back({"lonely", false, {{"disk", "ssd"}}});
  const std::string spec = import(dump_of(nodes));
  CAPTURE(spec);
  CHECK(spec.find("[main.a]\nlabels = { zone = \"a\" }\nworkers = { count = 3, hostname = \"a-wrk-{index}\", address = "
                  "[\"10.1.0.1\", \"10.1.0.2\", \"10.1.0.3\"] }\nnodes = [\n  { hostname = \"a-boss\", role = "
                  "\"manager\", address = \"10.1.0.4\" },\n]\n") != std::string::npos);
  CHECK(spec.find("[unplaced.unplaced]\n") != std::string::npos);
  CHECK(spec.find("# 1 node without such a label is in unplaced") != std::string::npos);
  check_same(dump_of(nodes));
}

TEST_CASE("names that a spec does not allow become others, and labels stay") {
  check_same(dump_of({{"a", true, {{"zone", "us east/1"}}},
                      {"b", true, {{"zone", "us-east-1"}}},
                      {"c", true, {{"zone", "US-EAST-1"}}},
                      {"d", true, {{"zone", "labels"}}},
                      {"e", true, {{"zone", "main"}}},
                      {"main", true, {{"zone", "workers"}}}}));
  check_same(dump_of({{"a", true, {{"region", "dns"}, {"zone", "dns"}}}, {"b", true, {{"region", "links"}}}}));
  check_same(dump_of({{"a", true}, {"b", false}}));
}

TEST_CASE("an image keeps the digest that its user wrote, and loses the one that the client added") {
  const auto image_of = [](const std::string& image) {
    Json dump = Json::parse(dump_of({{"m", true}}));
    dump.push_back({{"ID", "s"},
                    {"Spec",
                     {{"Name", "s"},
                      {"TaskTemplate", {{"ContainerSpec", {{"Image", image}}}}},
                      {"Mode", {{"Replicated", {{"Replicas", 1}}}}}}}});
    return read(import(dump.dump())).services.front().image;
  };
  const std::string digest = "@sha256:" + std::string(64, 'a');
  CHECK(image_of("nginx" + digest) == "nginx" + digest);
  CHECK(image_of("nginx:1.27" + digest) == "nginx:1.27");
}

TEST_CASE("what a spec cannot say is named in a comment") {
  const std::string spec = import(dump_of({{"a", true, {{"note", "a;b\nc"}}}, {"b", false, {}, false, "pause"}}));
  CAPTURE(spec);
  CHECK(spec.find("# - the label note of a: no constraint can ask for it\n") != std::string::npos);
  CHECK(spec.find("availability = \"pause\"") != std::string::npos);
  read(spec);
}

TEST_CASE("the name of the cluster is marked as a guess unless the dump shows a stack") {
  Json dump = Json::parse(dump_of({{"a", true, {}}}));
  CHECK(import(dump.dump()).find("# a guess, since the snapshot shows no stack") != std::string::npos);
  dump.push_back(Json::parse(R"({"ID": "s", "Spec": {"Name": "shop_web", "Mode": {"Replicated": {"Replicas": 1}},
    "Labels": {"com.docker.stack.namespace": "shop"}, "TaskTemplate": {"ContainerSpec": {"Image": "web:1"}}}})"));
  const std::string spec = import(dump.dump());
  CHECK(spec.find("name = \"shop\"\n") != std::string::npos);
  CHECK(spec.find("a guess") == std::string::npos);
}

TEST_CASE("a reservation that no Swarm has is none, in the spec and in what differs from it") {
  Json dump = Json::parse(dump_of({{"m", true}}));
  const Json reserved = {{"NanoCPUs", 999'999}, {"MemoryBytes", (4 << 20) - 1}};
  dump.push_back(
      {{"ID", "s"},
       {"Spec",
        {{"Name", "s"},
         {"TaskTemplate", {{"ContainerSpec", {{"Image", "nginx:1.27"}}}, {"Resources", {{"Reservations", reserved}}}}},
         {"Mode", {{"Replicated", {{"Replicas", 1}}}}}}}});
  const std::string spec = import(dump.dump());
  CHECK(spec.find("reserve") == std::string::npos);
  const pipeline::DriftAnswer answer = pipeline::find_drift({{"cluster.toml", spec}, {"swarm.json", dump.dump()}});
  CHECK_MESSAGE(!answer.differs, answer.content);
}

/// A Swarm with labels of place or without, as people name and label their nodes.
Json random_dump(std::mt19937& random) {
  const auto draw = [&](int below) { return static_cast<int>(random() % static_cast<unsigned>(below)); };
  const int zones = 1 + draw(4), kind = draw(5);
  Json dump = Json::array();
  const int count = 1 + draw(14);
  for (int i = 0; i < count; ++i) {
    const std::string zone = std::to_string(draw(zones)), region = std::to_string(draw(2));
    const bool manager = i == 0 || draw(4) == 0;
    Json labels = Json::object();
    if (kind != 0 && draw(8) != 0) labels["zone"] = kind == 3 ? "eu." + region + ".z" + zone : "z" + zone;
    if (kind >= 2 && draw(8) != 0) labels["region"] = kind == 3 ? "eu." + region : "r" + region;
    if (kind == 3) labels["group"] = "eu";
    if (kind == 4 && draw(2) == 0) labels["rack"] = "k" + std::to_string(draw(3));
    if (draw(3) == 0) labels["disk"] = draw(2) == 0 ? "ssd" : "hdd";
    if (draw(9) == 0) labels["role"] = "loadbalancer";
    const std::string name = draw(3) == 0 ? "x" + std::to_string(draw(99)) + "y" + std::to_string(i)
                                          : (draw(2) == 0 ? "w" : "z" + zone + "-") + std::to_string(i + draw(2));
    dump.push_back({{"ID", fmt::format("n{:024}", i)},
                    {"Spec",
                     {{"Labels", labels},
                      {"Role", manager ? "manager" : "worker"},
                      {"Availability", draw(5) == 0   ? "drain"
                                       : draw(6) == 0 ? "pause"
                                                      : "active"}}},
                    {"Description",
                     {{"Hostname", name},
                      {"Platform", {{"Architecture", draw(5) == 0 ? "aarch64" : "x86_64"}, {"OS", "linux"}}},
                      {"Resources", {{"NanoCPUs", 1000000000LL * (1 + draw(2))}, {"MemoryBytes", 8345083904LL}}},
                      {"Engine", {{"EngineVersion", draw(4) == 0 ? "26.1.5" : "28.5.1"}}}}},
                    {"Status", {{"State", "ready"}, {"Addr", fmt::format("192.0.2.{}", i + 1)}}}});
    if (draw(6) == 0)
      dump.back()["Description"]["Resources"]["GenericResources"] = {
          {{"DiscreteResourceSpec", {{"Kind", "gpu"}, {"Value", 2}}}}};
    if (manager) dump.back()["ManagerStatus"] = {{"Reachability", "reachable"}};
  }
  const int services = draw(4);
  for (int i = 0; i < services; ++i) {
    const bool in_stack = draw(3) != 0;
    Json placement = Json::object();
    constexpr const char* constraints[] = {"node.role==worker", "node.role == manager", "node.labels.disk==ssd",
                                           "node.labels.zone != z1", "node.role!=manager"};
    for (int j = draw(3); j > 0; --j) placement["Constraints"].push_back(constraints[draw(5)]);
    const bool global = draw(4) == 0;
    if (!global && draw(2) == 0) placement["Preferences"] = {{{"Spread", {{"SpreadDescriptor", "node.labels.zone"}}}}};
    if (!global && draw(4) == 0) placement["MaxReplicas"] = 2;
    Json spec = {{"Name", (in_stack ? "shop_s" : "t") + std::to_string(i)},
                 {"Labels", Json::object()},
                 {"TaskTemplate",
                  {{"ContainerSpec",
                    {{"Image", "nginx:1.27@sha256:" + std::string(64, 'a')}, {"Args", {"x"}}, {"Env", {"A=1", "B"}}}},
                   {"Placement", placement},
                   {"Resources", {{"Reservations", {{"NanoCPUs", 250000000}, {"MemoryBytes", 5000001}}}}}}},
                 {"Mode", global ? Json{{"Global", Json::object()}} : Json{{"Replicated", {{"Replicas", draw(7)}}}}}};
    if (in_stack) spec["Labels"]["com.docker.stack.namespace"] = "shop";
    dump.push_back({{"ID", fmt::format("s{:024}", i)}, {"Spec", spec}});
  }
  return dump;
}

TEST_CASE("import prints a value that a spec does not allow, and says where it is") {
  const std::string pools =
      R"({"ID":"c","Spec":{"Orchestration":{}},"DefaultAddrPool":["10.20.0.0/16","10.20.0.0/17"]})";
  const cli::test::Outcome outcome = cli::test::run({"import", "-"}, dump_of({{"m", true}}) + pools);
  CHECK(outcome.code == 0);
  CHECK(outcome.out.find(R"(address_pool = ["10.20.0.0/16", "10.20.0.0/17"])") != std::string::npos);
  CHECK(outcome.err.starts_with("swarmplan: this Swarm has values that a spec does not allow"));
  CHECK(outcome.err.find("overlap") != std::string::npos);
  CHECK(cli::test::run({"import", "-"}, dump_of({{"m", true}})).err == "");
}

TEST_CASE("the label that names the places stays inside its comment") {
  const std::string label = "a\n[services.x]";
  const cli::test::Outcome outcome =
      cli::test::run({"import", "-", "--by", "zone=" + label}, dump_of({{"m", true, {{label, "z"}}}}));
  CHECK(outcome.out.find("zone from a<U+000A>[services.x].") != std::string::npos);
}

TEST_CASE("the layout of an imported spec is that of the dump") {
  std::mt19937 random(7);
  for (int round = 0; round < test::cases(100); ++round) check_same(random_dump(random).dump());
}

}  // namespace
}  // namespace planner::test::import_spec_test
