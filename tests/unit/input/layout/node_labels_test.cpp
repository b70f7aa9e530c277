// The labels of place, and those that keep a zone without workers out of a spread.
#include "planner/base/model/node_labels.hpp"

#include <doctest/doctest.h>

#include <map>

#include "planner/input/layout/read_cluster.hpp"

namespace planner::test::node_labels_test {

using Strings = std::vector<std::string>;

namespace {

model::Cluster read(const std::string& text) {
  const layout::Reading reading = layout::read_cluster(text, "spec.toml");
  REQUIRE(reading.cluster.has_value());
  return *reading.cluster;
}

/// The value of the label by node, in node order.
Strings values(const model::Cluster& cluster, const std::string& key) {
  Strings found;
  for (const model::Node& node : cluster.topology.nodes) {
    const model::Labels labels = model::labels_of_pool(cluster.topology, node.pool);
    const std::map<std::string, std::string> by_key(labels.begin(), labels.end());
    found.push_back(by_key.contains(key) ? by_key.at(key) : "");
  }
  return found;
}

}  // namespace

TEST_CASE("where every zone has workers the labels are the levels") {
  const model::Cluster cluster = read("[fra]\na = { managers = 1, workers = 1 }\nb = { workers = 1 }\n");
  CHECK(model::level_labels(cluster.topology) == Strings{"region", "zone"});
  CHECK(model::spread_label({"region", "zone"}, "zone") == "zone");
}

TEST_CASE("one zone of workers leaves nothing to spread over") {
  const model::Cluster cluster = read("[fra]\na = { managers = 1, workers = 1 }\nb = { managers = 1 }\n");
  CHECK(model::level_labels(cluster.topology) == Strings{"region", "zone"});
}

TEST_CASE("a zone without workers repeats the nearest that has some, and keeps its own label") {
  const model::Cluster cluster = read(
      "[ams]\na = { workers = 1 }\nb = { workers = 1 }\n"
      "[lon]\na = { managers = 1 }\nb = { workers = 1 }\n[fra]\na = { managers = 1 }\n");
  const Strings levels = model::level_labels(cluster.topology);
  CHECK(levels == Strings{"region", "zone", "worker-region", "worker-zone"});
  CHECK(model::spread_label(levels, "zone") == "worker-zone");
  CHECK(model::spread_label(levels, "disk") == "disk");
  CHECK(values(cluster, "zone") == Strings{"ams.a", "ams.b", "lon.a", "lon.b", "fra.a"});
  CHECK(values(cluster, "worker-zone") == Strings{"ams.a", "ams.b", "lon.b", "lon.b", "ams.a"});
  CHECK(values(cluster, "worker-region") == Strings{"ams", "ams", "lon", "lon", "ams"});
}

TEST_CASE("workers that are drained take no tasks; a label of that name is the user's") {
  const std::string zones =
      "[fra]\na = { managers = 1, workers = 1 }\nb = { workers = 1 }\n"
      "c = { workers = { count = 1, availability = \"drain\" } }\n";
  CHECK(model::level_labels(read(zones).topology) == Strings{"region", "zone", "worker-zone"});
  CHECK(model::level_labels(read(zones + "labels = { worker-zone = \"x\" }\n").topology) == Strings{"region", "zone"});
}

}  // namespace planner::test::node_labels_test
