#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "planner/output/scripts/script_files.hpp"
#include "tests/support/layout.hpp"

namespace planner::test::labels_json_test {

TEST_CASE("labels as JSON read back unchanged") {
  report::Report report;
  report.facts.cluster = test::layout({{"north.a", 1, 0, 1}, {"edge.b", 0, 1, 0}});
  model::Topology& topology = report.facts.cluster.topology;
  topology.pools[model::PoolIndex(1)].labels = {{"disk", "it's \"x\" \\ $HOME\n"}};
  topology.pools[model::PoolIndex(2)].in_swarm = false;
  model::Pool pool = topology.pools[model::PoolIndex(1)];
  pool.labels.clear();
  pool.scaling = model::Scaling{2, 9};
  pool.match = "engine.labels.pool=\"x\"";
  pool.node_count = 0;
  topology.pools.push_back(pool);
  const std::string text = scripts::emit_labels_json(report);
  const auto expected = nlohmann::json::parse(R"({
    "nodes": [
      {"hostname": "north-a-manager-1", "labels": {"region": "north", "role": "manager", "zone": "north.a"}},
      {"hostname": "north-a-worker-1",
       "labels": {"disk": "it's \"x\" \\ $HOME\n", "region": "north", "role": "worker", "zone": "north.a"}}],
    "pools": [
      {"match": "engine.labels.pool=\"x\"", "labels": {"region": "north", "role": "worker", "zone": "north.a"}}]})");
  CHECK(nlohmann::json::parse(text) == expected);
  CHECK(text == scripts::emit_labels_json(report).text());
  CHECK(text.find("\"hostname\": \"north-a-manager-1\", \"labels\"") != std::string::npos);
}

TEST_CASE("special characters in a host name are escaped") {
  report::Report report;
  report.facts.cluster = test::layout({{"north.a", 1, 0, 0}});
  for (const std::string name : {"it's \"x\"", "a\\b", "a\nb", "a b", ""}) {
    report.facts.cluster.topology.nodes[model::NodeIndex(0)].id = name;
    CHECK(nlohmann::json::parse(scripts::emit_labels_json(report).text())["nodes"][0]["hostname"] == name);
  }
}

TEST_CASE("a layout without nodes gives empty lists") {
  CHECK(scripts::emit_labels_json({}).text() == "{\n  \"nodes\": [],\n  \"pools\": []\n}\n");
}

}  // namespace planner::test::labels_json_test
