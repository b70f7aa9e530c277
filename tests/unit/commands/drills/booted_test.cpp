// Which nodes a rehearsal boots, and at which addresses.
#include "planner/commands/drills/booted.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <set>

#include "planner/base/text/index.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "tests/support/layout.hpp"

namespace planner::test::booted_test {
namespace {

model::Cluster read(const char* text) {
  layout::Reading reading = layout::read_cluster(text, "cluster.toml");
  REQUIRE(reading.cluster);
  return std::move(*reading.cluster);
}

std::vector<std::string> names_of(const drills::RehearsedEngines& engines) {
  std::vector<std::string> names;
  for (const drills::RehearsedEngine& engine : engines) names.push_back(engine.name);
  return names;
}

}  // namespace

TEST_CASE("without a scale every node of the Swarm is booted") {
  const model::Cluster cluster = documents_layout();
  CHECK(drills::engines_of(drills::shrink(cluster, {})).size() == 100);
  CHECK(model::count_roles(drills::shrink(cluster, {}).topology).total() == 100);
}

TEST_CASE("a scale limits the nodes of a role in each zone, but never managers") {
  const model::Cluster small =
      drills::shrink(documents_layout(), {{model::Role::worker, 1}, {model::Role::manager, 1}});
  const model::RoleCounts counts = model::count_roles(small.topology);
  CHECK(counts.manager == 12);
  CHECK(counts.loadbalancer == 8);
  CHECK(counts.worker == 8);
  for (const model::FailureDomain& domain : small.topology.domains)
    if (domain.level == "zone") CHECK(model::count_roles(small.topology, domain).worker == 1);
}

TEST_CASE("the first nodes of a zone are booted, in any rack or pool, and domains are adjusted") {
  const model::Cluster small = drills::shrink(read(R"([r.z]
managers = 1
workers  = [{ count = 2, hostname = "x-{index}" }, { count = 2, hostname = "y-{index}" }]
[r.z.racks.k]
workers = 3
[r.other]
workers = 1
nodes = [{ hostname = "named", role = "worker" }]
[domains]
feed = ["x-2", "y-1", "y-2", "named"]
)"),
                                              {{model::Role::worker, 3}});
  CHECK(names_of(drills::engines_of(small)) ==
        std::vector<std::string>{"r-z-manager-1", "x-1", "x-2", "y-1", "r-other-worker-1", "named"});
  const auto feed = std::ranges::find(small.topology.domains, "feed", &model::FailureDomain::id);
  REQUIRE(feed != small.topology.domains.end());
  std::vector<std::string> inside;
  for (const model::NodeIndex node : feed->nodes) inside.push_back(small.topology.nodes[node].id);
  CHECK(inside == std::vector<std::string>{"x-2", "y-1", "named"});
  for (const model::Place& place : small.topology.places) {
    if (place.id == "r.z") CHECK(place.node_count == 4);
    if (place.id == "r.other") CHECK(place.first_node == model::NodeIndex(4));
  }
}

TEST_CASE("autoscaled pools and edges are not booted") {
  const model::Cluster small = drills::shrink(read(R"([r.z]
managers = 1
workers  = { min = 2, max = 5 }
[pop]
kind = "edge"
home = ["r"]
a = { loadbalancer = 1 }
)"),
                                              {});
  CHECK(names_of(drills::engines_of(small)) == std::vector<std::string>{"r-z-manager-1"});
}

TEST_CASE("addresses of the spec are used; missing ones are invented without conflicts") {
  const drills::RehearsedEngines engines = drills::engines_of(read(R"([r.z]
managers = { count = 2, address = ["198.18.0.1", "10.7.0.2"] }
workers  = 600
)"));
  CHECK(engines[drills::EngineIndex(0)].address == "198.18.0.1");
  CHECK(engines[drills::EngineIndex(1)].address == "10.7.0.2");
  CHECK(engines[drills::EngineIndex(1)].address_given);
  CHECK_FALSE(engines[drills::EngineIndex(2)].address_given);
  std::set<std::string> all;
  for (const drills::RehearsedEngine& engine : engines) all.insert(engine.address);
  CHECK(all.size() == 602);
}

TEST_CASE("if an address is not IPv4, all are invented") {
  for (const drills::RehearsedEngine& engine : drills::engines_of(read(R"([r.z]
managers = { count = 2, address = ["fd00::1", "10.7.0.2"] }
)")))
    CHECK_FALSE(engine.address_given);
}

}  // namespace planner::test::booted_test
