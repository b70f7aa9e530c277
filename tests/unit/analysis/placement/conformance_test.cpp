// The expectations of swarmkit's own tests and documentation for its scheduler. Sources: github.com/moby/swarmkit
// manager/scheduler/scheduler_test.go, github.com/docker/cli docs/reference/commandline/service_create.md.
#include <doctest/doctest.h>

#include <algorithm>

#include "planner/base/text/index.hpp"
#include "tests/support/swarm_case.hpp"

namespace planner::test::conformance_test {

using namespace planner::placement;
using planner::at;
using planner::docker::parse_constraint;
using planner::model::Labels;

namespace {

constexpr int kSeeds = 300;
constexpr std::int64_t kMega = 1'000'000;

/// Places one service, with every seed.
void with_seeds(const Layout& layout, void (*check)(const State&)) {
  for (int seed = 1; seed <= kSeeds; ++seed) {
    State state = start(layout, static_cast<std::uint64_t>(seed));
    create_service(state, api);
    check_invariants(state);
    check(state);
  }
}

std::vector<int> sorted(std::vector<int> values) {
  std::ranges::sort(values);
  return values;
}

}  // namespace

TEST_CASE("testPreferences: a zone with one node gets as many tasks as a zone with four") {
  std::vector<Node> nodes = {worker("id1", {{"az", "az1"}})};
  for (int i = 2; i <= 5; ++i) nodes.push_back(worker("id" + std::to_string(i), {{"az", "az2"}}));
  Service service = spread_service(8);
  service.preferences = {"node.labels.az"};
  with_seeds(make_layout(nodes, {service}), [](const State& state) {
    CHECK(on_nodes(state) == std::vector<int>{4, 1, 1, 1, 1});
  });
}

TEST_CASE("testMultiplePreferences: racks inside zones, and a node too small") {
  std::vector<Node> nodes;
  const auto add = [&](const char* az, const char* rack, std::int64_t memory) {
    nodes.push_back(worker("id" + std::to_string(nodes.size()), {{"az", az}, {"rack", rack}}));
    nodes.back().memory = memory;
  };
  add("az1", "rack1", 100 * kMega);
  add("az1", "rack1", 1000 * kMega);
  for (int i = 0; i < 3; ++i) add("az2", "rack1", 1000 * kMega);
  for (int i = 0; i < 2; ++i) add("az2", "rack2", 1000 * kMega);
  Service service = spread_service(12);
  service.preferences = {"node.labels.az", "node.labels.rack"};
  service.memory = 200 * kMega;
  with_seeds(make_layout(nodes, {service}), [](const State& state) {
    const std::vector<int> tasks = on_nodes(state);
    CHECK(tasks[0] == 0);
    CHECK(tasks[1] == 5);
    const std::vector<int> rack1 = sorted({tasks[2], tasks[3], tasks[4]}), rack2 = sorted({tasks[5], tasks[6]});
    const bool four_and_three = rack1 == std::vector<int>{1, 1, 2} && rack2 == std::vector<int>{1, 2};
    const bool three_and_four = rack1 == std::vector<int>{1, 1, 1} && rack2 == std::vector<int>{2, 2};
    CHECK((four_and_three || three_and_four));
  });
}

TEST_CASE("TestMultiplePreferencesScaleUp: both new tasks go to a rack with fewer") {
  const std::vector<Node> nodes = {worker("id11", {{"az", "dc1"}, {"rack", "r1"}}),
                                   worker("id12", {{"az", "dc1"}, {"rack", "r2"}}),
                                   worker("id21", {{"az", "dc2"}, {"rack", "r1"}})};
  Service service = spread_service(2);
  service.preferences = {"node.labels.az", "node.labels.rack"};
  const Layout layout = make_layout(nodes, {service});
  for (int seed = 1; seed <= kSeeds; ++seed) {
    State state = start(layout, static_cast<std::uint64_t>(seed));
    for (const int node : {0, 0, 0, 1, 2, 2, 2})  // existing tasks
      assign(state, state.tasks.push_back({api, 100 + static_cast<int>(state.tasks.size())}), NodeIndex(node));
    create_service(state, api);
    const std::vector<int> tasks = on_nodes(state);
    CHECK(tasks[0] == 3);
    CHECK(tasks[1] + tasks[2] == 6);
  }
}

TEST_CASE("testHA: the next service goes to the nodes with fewer tasks") {
  const std::vector<Node> nodes = workers_in({"a", "b", "c", "d", "e"}, 1);
  Service first = spread_service(18), second = spread_service(2);
  first.preferences.clear();
  second.preferences.clear();
  const Layout layout = make_layout(nodes, {first, second});
  for (int seed = 1; seed <= kSeeds; ++seed) {
    State state = start(layout, static_cast<std::uint64_t>(seed));
    create_service(state, api);
    CHECK(sorted(on_nodes(state)) == std::vector<int>{3, 3, 4, 4, 4});
    create_service(state, ServiceIndex(1));
    for (const NodeIndex node : state.nodes.indices())
      CHECK(state.services[ServiceIndex(1)].on_node[node] == (on_nodes(state)[at(node.value())] == 3 ? 1 : 0));
  }
}

TEST_CASE("service_create.md: east 3 nodes, south 2, west 1, nine replicas") {
  std::vector<Node> nodes = workers_in({"east"}, 3);
  for (const auto& [zone, count] : {std::pair("south", 2), std::pair("west", 1)})
    for (const Node& node : workers_in({zone}, count)) nodes.push_back(node);
  with_seeds(make_layout(nodes, {spread_service(9)}), [](const State& state) {
    const std::vector<int> tasks = on_nodes(state);
    CHECK(in_zones(state) == std::map<std::string, int>{{"east", 3}, {"south", 3}, {"west", 3}});
    CHECK(sorted({tasks[3], tasks[4]}) == std::vector<int>{1, 2});
  });
}

TEST_CASE("TestSchedulerHostPort: a port is used once on each node, by protocol") {
  const std::vector<Node> nodes = workers_in({"a", "b"}, 1);
  Service tcp = spread_service(1), udp = spread_service(1), both = spread_service(1);
  tcp.ports = {{"tcp", 58}};
  udp.ports = {{"udp", 58}};
  both.ports = {{"tcp", 58}, {"udp", 58}};
  const Layout layout = make_layout(nodes, {tcp, both, both, udp});
  for (int seed = 1; seed <= kSeeds; ++seed) {
    State state = start(layout, static_cast<std::uint64_t>(seed));
    for (const ServiceIndex service : state.services.indices()) create_service(state, service);
    check_invariants(state);
    CHECK(pending_tasks(state, ServiceIndex(1)) == 0);
    CHECK(pending_tasks(state, ServiceIndex(2)) == 1);
    CHECK(state.services[ServiceIndex(2)].why == "no suitable node (host-mode port already in use on 2 nodes)");
    CHECK(pending_tasks(state, ServiceIndex(3)) == 0);
  }
}

TEST_CASE("TestSchedulerMaxReplicas: the limit counts a service's own tasks on a node") {
  Service service = spread_service(4);
  service.max_per_node = 1;
  with_seeds(make_layout(workers_in({"a", "b"}, 1), {service}), [](const State& state) {
    CHECK(on_nodes(state) == std::vector<int>{1, 1});
    CHECK(pending_tasks(state, api) == 2);
    CHECK(state.services[api].why == "no suitable node (max replicas per node limit exceed)");
  });
}

TEST_CASE("TestTreeTaskCountConsistency: tasks on ineligible nodes count in their branch") {
  // Zone a has two tasks on a node that is drained only later: pause keeps them and accepts no more.
  const std::vector<Node> nodes = workers_in({"a", "b"}, 1);
  const Layout layout = make_layout(nodes, {spread_service(4)});
  State state = start(layout, 1);
  create_service(state, api);
  const NodeIndex a1 = node_named(layout, "a1");
  set_availability(state, std::span(&a1, 1), Availability::pause);
  scale_service(state, api, 6);
  CHECK(in_zones(state) == std::map<std::string, int>{{"a", 2}, {"b", 4}});
}

TEST_CASE("constraints and spread descriptors are parsed as in the engine") {
  std::vector<Node> nodes = {worker("n1", {{"zone", "EU-1"}}), worker("n2", {{"zone", "eu-1"}}), worker("n3", {})};
  Service service = spread_service(6);
  SUBCASE("values that differ in case are two for a spread and one for a constraint; an unlabelled node satisfies !=") {
    service.constraints = {*planner::docker::parse_constraint("node.labels.zone != eu-1")};
    with_seeds(make_layout(nodes, {service}), [](const State& state) {
      CHECK(on_nodes(state) == std::vector<int>{0, 0, 6});
    });
  }
  SUBCASE("the name of a label is case-sensitive, the prefix is not") {
    service.preferences = {"NODE.Labels.zone"};
    with_seeds(make_layout(nodes, {service}), [](const State& state) {
      CHECK(on_nodes(state) == std::vector<int>{2, 2, 2});
    });
    service.constraints = {*planner::docker::parse_constraint("node.labels.Zone == eu-1")};
    with_seeds(make_layout(nodes, {service}), [](const State& state) {
      CHECK(state.services[api].why == "no suitable node (scheduling constraints not satisfied on 3 nodes)");
    });
  }
  SUBCASE("any other descriptor is ignored") {
    service.preferences = {"node.hostname", "zone", "node.labels."};
    CHECK(make_layout(nodes, {service}).views[0].branches.size() == 1);
  }
  SUBCASE("an unknown key matches no node") {
    service.constraints = {*planner::docker::parse_constraint("node.region != eu")};
    with_seeds(make_layout(nodes, {service}), [](const State& state) { CHECK(pending_tasks(state, api) == 6); });
  }
}

TEST_CASE("TestSchedulerFaultyNode: a node on which the service failed five times comes last") {
  const Layout layout = make_layout({worker("id1", {}), worker("id2", {})}, {spread_service(1)});
  for (int failures = 0; failures < 8; ++failures)
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
      State state = start(layout, seed);
      create_service(state, api);
      const NodeIndex first = *state.tasks.front().node, other(1 - first.value());
      state.services[api].failed.assign(2, 0);
      state.services[api].failed[other] = failures;
      scale_service(state, api, 2);
      CHECK(state.tasks.back().node == (failures < 5 ? other : first));
    }
}

TEST_CASE("TestSchedulerFaultyNode: of faulty nodes the one with fewer failures; a global service stays") {
  Service service = spread_service(1);
  const Layout layout = make_layout({worker("id1", {}), worker("id2", {})}, {service});
  State state = start(layout, 1);
  state.services[api].failed = {7, 6};
  create_service(state, api);
  CHECK(state.tasks.front().node == NodeIndex(1));
  service.global = true;
  const Layout everywhere = make_layout({worker("id1", {}), worker("id2", {})}, {service});
  State all = start(everywhere, 1);
  all.services[api].failed = {9, 0};
  create_service(all, api);
  CHECK(on_nodes(all) == std::vector<int>{1, 1});
}

}  // namespace planner::test::conformance_test
