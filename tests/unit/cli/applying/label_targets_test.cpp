// Which nodes of a Swarm `labels --apply` takes for those of the spec.
#include "planner/operations/apply/label_targets.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "tests/support/layout.hpp"

namespace planner::test::label_targets_test {
namespace {

struct Targets {
  model::Cluster cluster = layout({{"north.a", 1, 0, 2}, {"north.b", 0, 1, 1}});
  live::Swarm dump;
  apply::LabelTargets found;
  std::string problems, notes;

  live::Node& add(const std::string& id, const std::string& name, const std::string& state = "ready",
                  const std::string& address = "192.0.2.1") {
    live::Node& node = dump.nodes.emplace_back();
    node.id = id;
    node.hostname = name;
    node.state = state;
    node.address = address;
    return node;
  }

  void add_members() {
    for (const model::Node& node : cluster.topology.nodes) add("id-" + node.id, node.id);
  }

  /// Its nodes get the label `by` with the match as its value.
  void add_pool(const std::string& match) {
    model::Pool pool = cluster.topology.pools.back();
    pool.role = model::Role::worker;
    pool.scaling = model::Scaling{1, std::nullopt};
    pool.match = match;
    pool.first_node = pool.first_node + pool.node_count;
    pool.node_count = 0;
    pool.labels = {{"by", match}};
    cluster.topology.pools.push_back(pool);
  }

  void find() {
    const stackfile::Stack stack;
    found = apply::find_label_targets(dump, {"cluster.toml", cluster, stack});
    for (const apply::Problem& problem : found.problems) problems += problem.message + "\n";
    for (const std::string& note : found.notes) notes += note + "\n";
  }

  std::string label(const std::string& id, const std::string& key) {
    return std::string(docker::label_of(found.changes[id].add, key));
  }
};

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

TEST_CASE_FIXTURE(Targets, "all ambiguous and absent nodes are listed, but none that is only down") {
  add("id1", "north-a-manager-1");
  add("id2", "north-a-worker-1", "down");
  add("id3", "north-a-worker-2");
  add("id4", "north-a-worker-2");
  add("id5", "north-b-worker-1", "unknown");
  add("id6", "north-b-worker-1", "down");
  find();
  CHECK(problems ==
        "No node of this Swarm has the host name north-b-loadbalancer-1.\n"

        "2 Ready nodes have the host name north-a-worker-2 (id3 and id4).\n");
}

TEST_CASE_FIXTURE(Targets, "the Ready node is labelled if a removed one has the same host name") {
  add("old", "north-a-worker-1", "unknown");
  add_members();
  find();
  CHECK(problems == "");
  CHECK(has(notes, "north-a-worker-1 is also the host name of a node that is gone (old is unknown)"));
  CHECK(label("id-north-a-worker-1", "zone") == "north.a");
  CHECK_FALSE(found.changes.contains("old"));
}

TEST_CASE_FIXTURE(Targets, "autoscaled nodes are found by address or engine label") {
  add_members();
  for (const char* match : {"10.1.16.0/20", "fd00:1::/63", "engine.labels.pool=gpu $x", "10.9.9.9/32", ""})
    add_pool(match);
  const std::map<std::string, std::string> expected{{"10.1.16.0", "10.1.16.0/20"},
                                                    {"10.1.31.255", "10.1.16.0/20"},
                                                    {"10.1.32.0", ""},
                                                    {"10.1.15.255", ""},
                                                    {"fd00:1::1", "fd00:1::/63"},
                                                    {"fd00:1:0:1::", "fd00:1::/63"},
                                                    {"fd00:1:0:2::", ""},
                                                    {"fd00:1:0:0:1:2:3:4", "fd00:1::/63"},
                                                    {"::", ""},
                                                    {"", ""},
                                                    {"0.0.0.0", ""},
                                                    {"FD00:0001::ff", "fd00:1::/63"}};
  for (const auto& [address, match] : expected) add("id" + address, "auto" + address, "ready", address);
  add("gpu", "gpu").engine_labels = {{"pool", "gpu $x"}};
  add("almost", "almost").engine_labels = {{"pool", "gpu $"}};
  add("spare", "spare-manager", "ready", "10.1.16.9").manager = live::RaftMember{false, "reachable"};
  add("dead", "dead", "down", "10.9.9.9");
  find();
  CHECK(problems == "");
  for (const auto& each : expected) CHECK_MESSAGE(label("id" + each.first, "by") == each.second, each.first);
  CHECK(label("gpu", "by") == "engine.labels.pool=gpu $x");
  for (const char* id : {"almost", "spare", "dead"}) CHECK_FALSE(found.changes.contains(id));
  CHECK(has(notes, "cluster.toml does not know spare-manager (spare)"));
  CHECK(has(notes, "0 Ready nodes match 10.9.9.9/32, and the spec says at least 1"));
  CHECK(has(notes, "the spec has no match for this pool"));
}

TEST_CASE_FIXTURE(Targets, "a node that matches two pools is refused") {
  add_members();
  add_pool("10.0.0.0/8");
  add_pool("10.1.0.0/16");
  add("auto", "auto", "ready", "10.1.2.3");
  find();
  CHECK(has(problems, "auto matches 2 pools"));
}

TEST_CASE_FIXTURE(Targets, "a machine outside the Swarm needs no node") {
  add_members();
  for (model::Pool& pool : cluster.topology.pools) pool.in_swarm = pool.role != model::Role::loadbalancer;
  std::erase_if(dump.nodes, [](const live::Node& node) { return node.hostname == "north-b-loadbalancer-1"; });
  find();
  CHECK(problems == "");
  CHECK(found.count == 4);
}

}  // namespace
}  // namespace planner::test::label_targets_test
