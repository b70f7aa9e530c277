// These tests cover data quorums among the services of a running Swarm, and in the spec that import writes.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "planner/commands/pipeline/assess.hpp"
#include "planner/commands/pipeline/import_swarm.hpp"
#include "tests/support/dumps.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::dumped_quorums_test {
namespace {

using Json = nlohmann::json;

Json three_managers() { return Json::parse(dump_of({{"a", true}, {"b", true}, {"c", true}})); }

void add_service(Json& dump, const std::string& stack, const std::string& name, const Json& container) {
  dump.push_back({{"ID", stack + name},
                  {"Spec",
                   {{"Name", stack + "_" + name},
                    {"Labels", {{"com.docker.stack.namespace", stack}}},
                    {"TaskTemplate", {{"ContainerSpec", container}}},
                    {"Mode", {{"Replicated", {{"Replicas", 1}}}}}}}});
}

/// Returns a dump with the same ZooKeeper ensemble in two stacks.
std::string two_ensembles(const std::string& variable) {
  Json dump = three_managers();
  for (const char* stack : {"shop", "test"})
    for (const char* name : {"zk1", "zk2", "zk3"})
      add_service(dump, stack, name, {{"Image", "zookeeper:3.9"}, {"Env", {variable}}});
  return dump.dump();
}

}  // namespace

TEST_CASE("the same services in two stacks are two clusters, with or without the values of their variables") {
  for (const char* variable : {"ZOO_SERVERS=server.1=zk1:2:3 server.2=zk2:2:3 server.3=zk3:2:3", "ZOO_SERVERS"}) {
    const model::Cluster cluster = pipeline::open_layout(two_ensembles(variable), "swarm.json", {}).cluster.value();
    REQUIRE(cluster.quorums.size() == 2);
    CHECK(cluster.quorums[0].id == "shop_zk");
    CHECK(cluster.quorums[1].services == std::vector<std::string>{"test_zk1", "test_zk2", "test_zk3"});
  }
}

TEST_CASE("import declares the quorums that the dump shows") {
  const pipeline::Imported imported = pipeline::import_swarm(two_ensembles("ZOO_SERVERS"), "swarm.json", {});
  CAPTURE(imported.spec);
  const model::Cluster cluster = pipeline::open_layout(imported.spec, "cluster.toml", {}).cluster.value();
  REQUIRE(cluster.quorums.size() == 2);
  for (const model::DataQuorum& quorum : cluster.quorums) {
    CHECK(!quorum.assumed);
    CHECK(quorum.services.size() == 3);
  }
}

TEST_CASE("a running RabbitMQ is evaluated by its host name") {
  for (const std::string hostname : {"", "queue"}) {
    Json dump = three_managers();
    const Json mount = {{"Type", "volume"}, {"Source", "queue"}, {"Target", "/var/lib/rabbitmq"}};
    add_service(dump, "shop", "queue",
                {{"Image", "rabbitmq:4"}, {"Hostname", hostname}, {"Mounts", Json::array({mount})}});
    CHECK(only(judge_file({"swarm.json", dump.dump()}), "rabbitmq-name-changes").size() == (hostname.empty() ? 1 : 0));
  }
}

}  // namespace planner::test::dumped_quorums_test
