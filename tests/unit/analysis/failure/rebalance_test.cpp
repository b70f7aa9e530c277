// Which services are updated to even out the tasks of a running Swarm.
#include "planner/analysis/failure/rebalance.hpp"

#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "planner/commands/pipeline/assess.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "tests/support/dumps.hpp"

namespace planner::test::rebalance_test {
namespace {

struct TestService {
  std::string name;
  std::vector<std::string> nodes;  // of its tasks
  bool spread = true;              // over the label zone
  std::string constraint = {};
  std::int64_t cpus = 0;
  std::string image = "x";
};

/// Three zones of two workers with four processors each, and a manager.
std::string swarm_of(const std::vector<TestService>& services, const std::string& paused, int per_zone) {
  std::vector<TestNode> nodes{{"m", true, {{"zone", "a"}}, false, "drain"}};
  for (const char* zone : {"a", "b", "c"})
    for (int number = 1; number <= per_zone; ++number) {
      const std::string name = std::string(zone) + std::to_string(number);
      nodes.push_back({name, false, {{"zone", zone}}, false, name == paused ? "pause" : "active"});
    }
  nlohmann::json dump = nlohmann::json::parse(dump_of(nodes));
  int task = 0;
  for (const TestService& service : services) {
    nlohmann::json placement = nlohmann::json::object();
    if (service.spread) placement["Preferences"] = {{{"Spread", {{"SpreadDescriptor", "node.labels.zone"}}}}};
    if (!service.constraint.empty()) placement["Constraints"] = {service.constraint};
    dump.push_back({{"ID", service.name},
                    {"Spec",
                     {{"Name", service.name},
                      {"TaskTemplate",
                       {{"ContainerSpec", {{"Image", service.image}}},
                        {"Placement", placement},
                        {"Resources", {{"Reservations", {{"NanoCPUs", service.cpus * 1000000000}}}}}}},
                      {"Mode", {{"Replicated", {{"Replicas", service.nodes.size()}}}}}}}});
    for (const std::string& node : service.nodes)
      dump.push_back({{"ID", "t" + std::to_string(++task)},
                      {"ServiceID", service.name},
                      {"NodeID", "id-" + node},
                      {"DesiredState", "running"},
                      {"Status", {{"State", "running"}}}});
  }
  return dump.dump();
}

failure::Rebalance rebalanced(const std::vector<TestService>& services, const std::string& paused = "",
                              int per_zone = 2) {
  const pipeline::Opened opened = pipeline::open_dump(swarm_of(services, paused, per_zone), "swarm.json", {});
  REQUIRE(opened.cluster);
  return failure::find_rebalance(*opened.cluster, stackfile::make_stack(*opened.cluster));
}

std::vector<std::string> names(const failure::Rebalance& rebalance) {
  std::vector<std::string> result;
  for (const failure::Rebalancing& each : rebalance.updates) result.push_back(each.update.service);
  return result;
}

using Names = std::vector<std::string>;

/// Of the first finding of replicas-bunched, for one worker in each zone.
std::string fix_in_lint(const std::vector<TestService>& services) {
  const pipeline::Assessed assessed = pipeline::assess(swarm_of(services, "", 1), "swarm.json");
  const std::vector<text::Finding>& findings = assessed.report->findings;
  const auto found = std::ranges::find(findings, "replicas-bunched", &text::Finding::rule);
  return found == findings.end() ? "" : found->help;
}

TEST_CASE("services that fill each other's nodes are scaled down and up, and lint says the same") {
  const std::vector<TestService> full{
      {"orders", {"a1", "a1"}, false, "", 2}, {"billing", {"b1", "b1"}, false, "", 2}, {"db", {"c1"}, false, "", 4}};
  const failure::Rebalance found = rebalanced(full, "", 1);
  CHECK(found.updates.empty());
  CHECK(found.stuck.empty());
  REQUIRE(found.rescaled.size() == 2);
  CHECK(found.rescaled.front().fewer == 1);
  CHECK(fix_in_lint(full).starts_with("make room by scaling down"));
}

TEST_CASE("lint advises a forced update only where rebalance does") {
  const TestService orders{"orders", {"a1", "a1"}, false, "", 2};
  CHECK(fix_in_lint({orders}).find("docker service update --force orders") != std::string::npos);
  const std::vector<TestService> blocked{orders, {"big", {"b1"}, false, "", 4}, {"db", {"c1"}, false, "", 4}};
  CHECK(rebalanced(blocked, "", 1).stuck == Names{"orders"});
  CHECK(fix_in_lint(blocked).starts_with("add a node or reserve less"));
  CHECK(
      fix_in_lint({{"db", {"a1", "a1", "a1"}, true, "", 0, "bitnami/mariadb-galera"}}).starts_with("move one member"));
}

TEST_CASE("the members of a data quorum are never updated, however uneven they are") {
  const failure::Rebalance found =
      rebalanced({{"db", {"a1", "a2", "a1"}, true, "", 0, "bitnami/mariadb-galera"}, {"web", {"a1", "a2", "a1"}}});
  CHECK(names(found) == Names{"web"});
  CHECK(found.stuck.empty());
  REQUIRE(found.left_alone.size() == 1);
  CHECK(found.left_alone.front().service == "db");
}

TEST_CASE("only uneven services are updated, the most uneven first") {
  const failure::Rebalance found = rebalanced({{"even", {"a1", "b1", "c1", "a2"}},
                                               {"two", {"a1", "a2", "b1", "b2"}},
                                               {"one", {"a1", "a2", "a1", "a2", "b1", "b2"}},
                                               {"single", {"a1"}}});
  CHECK(names(found) == Names{"one", "two"});
  CHECK(found.stuck.empty());
  CHECK(found.services == 3);
  REQUIRE(found.updates.size() == 2);
  CHECK(found.updates[0].tasks == 6);
  REQUIRE(found.updates[0].shares.size() == 3);
  CHECK(found.updates[0].shares[2].now == 0);
  for (const failure::Share& share : found.updates[0].shares) CHECK(share.then == 2);
}

TEST_CASE("two tasks on one node of a zone are uneven, also without a spread") {
  CHECK(names(rebalanced({{"s", {"a1", "a1", "b1", "b2", "c1", "c2"}}})) == Names{"s"});
  CHECK(names(rebalanced({{"s", {"a1", "a1", "b1"}, false}})) == Names{"s"});
}

TEST_CASE("tasks on a paused node count in its zone") {
  CHECK(names(rebalanced({{"s", {"a1", "a2", "b1"}}}, "a1")) == Names{"s"});
  CHECK(names(rebalanced({{"s", {"a1", "b1", "c1"}}}, "a1")).empty());
}

TEST_CASE("a service that may run in one zone only is even there, and a full Swarm keeps it stuck") {
  CHECK(names(rebalanced({{"s", {"a1", "a2"}, true, "node.labels.zone==a"}})).empty());
  const failure::Rebalance found = rebalanced({{"large", {"b1", "b2", "c1", "c2"}, true, "node.labels.zone!=a", 4},
                                               {"s", {"a1", "a1", "a2", "a2"}, true, "", 1}});
  CHECK(names(found).empty());
  CHECK(found.stuck == Names{"s"});
}

TEST_CASE("an update that needs room waits for the one that makes it") {
  const failure::Rebalance found =
      rebalanced({{"small", {"a1", "a2", "a1", "a2", "a1", "a2"}, true, "node.labels.zone!=c", 1},
                  {"large", {"b1", "b2", "b1", "b2"}, true, "", 2}});
  CHECK(names(found) == Names{"large", "small"});
}

TEST_CASE("a large Swarm, whose updates are played on an excerpt, is evened out where there is room") {
  const std::vector<TestService> services{{"api", {"a1", "a1", "a2", "a2", "b1", "b2"}, true, "", 1},
                                          {"web", {"a1", "b1", "c1"}},
                                          {"held", {"a1", "a1", "a2"}, true, "node.labels.zone == a"},
                                          {"huge", {"b1", "b1"}, true, "", 5}};
  const failure::Rebalance large = rebalanced(services, "", 100);
  REQUIRE(names(large) == std::vector<std::string>{"api", "held"});
  CHECK(large.stuck == std::vector<std::string>{"huge"});
  for (const failure::Share& share : large.updates.front().shares) CHECK(share.then == 2);
  CHECK(large.updates.front().shares.size() == 3);
}

}  // namespace
TEST_CASE("an update is not played for a service that finds room everywhere, and the answer is the same") {
  const std::vector<TestService> services{
      {"api", {"a1", "a1", "a2", "b1"}}, {"big", {"a1", "a2", "a2"}, true, "", 1}, {"web", {"c1", "c1", "c1"}, false}};
  pipeline::Opened opened = pipeline::open_dump(swarm_of(services, "", 2), "swarm.json", {});
  REQUIRE(opened.cluster);
  stackfile::Stack stack = stackfile::make_stack(*opened.cluster);
  const failure::Rebalance played = failure::find_rebalance(*opened.cluster, stack);
  for (const std::size_t service : {0U, 2U}) {
    const std::optional<failure::Rebalance> plain = failure::rebalance_with_room(*opened.cluster, stack, service);
    REQUIRE(plain);
    const std::string command = failure::command_of(plain->updates.at(0).update);
    CHECK(std::ranges::count(played.updates, command,
                             [](const failure::Rebalancing& each) { return failure::command_of(each.update); }) == 1);
  }
  CHECK_FALSE(failure::rebalance_with_room(*opened.cluster, stack, 1));
  stack.services[0].preferences.push_back(model::spread_over("rack"));
  CHECK_FALSE(failure::rebalance_with_room(*opened.cluster, stack, 0));
}

}  // namespace planner::test::rebalance_test
