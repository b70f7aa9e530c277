// Compares what edges reach with every simple path in small random networks.
#include "planner/analysis/edges/judge_edges.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <algorithm>
#include <random>

#include "planner/analysis/edges/edges_after.hpp"
#include "planner/base/text/index.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "tests/unit/analysis/edges/brute_edges.hpp"
#include "tests/support/random_cases.hpp"

namespace planner::test::judge_edges_test {
namespace {

/// Load balancers, each with an address of its own; some have no public one.
std::string balancers(std::mt19937& random, int count, int& machines) {
  if (count == 0) return "loadbalancer = 0\n";
  ++machines;
  return fmt::format("nodes = [{{ hostname = \"n{0}\", role = \"loadbalancer\", address = \"10.0.0.{0}\"{1} }}]\n",
                     machines, random() % 5 == 0 ? "" : fmt::format(", public = \"198.51.100.{}\"", machines));
}

/// Four or five regions of one or two zones, two edges, random links and providers. Often invalid: a region is cut off.
std::string random_network(std::mt19937& random, bool tunnels) {
  const auto below = [&](std::size_t limit) { return static_cast<int>(random() % limit); };
  const int regions = 4 + below(2);
  std::string text = "[goals]\nedges = { region = 1, zone = 2, provider = 1, node = 1 }\n";
  if (tunnels) text += "[network]\nwireguard_port = 51820\n";
  int machines = 0;
  std::vector<std::string> places;
  for (int i = 0; i < regions; ++i) {
    const char group = i % 2 == 0 ? 'a' : 'b';
    const int zones = 1 + below(2);
    for (int zone = 0; zone < zones; ++zone) {
      text += fmt::format("[{0}.r{1}.z{2}]\nmanagers = {3}\n", group, i, zone, i == 0 ? 1 : 0);
      text += balancers(random, below(4) == 0 ? 0 : 1, machines);
      if (below(3) == 0) places.push_back(fmt::format("{}.r{}.z{}", group, i, zone));
    }
    places.push_back(fmt::format("{}.r{}", group, i));
    places.push_back(places.back());
  }
  const std::vector<std::string> core = places;
  for (int edge = 0; edge < 2; ++edge) {
    text += fmt::format("[pop.e{}]\nkind = \"edge\"\nhome = [\"{}.r{}\", \"a.r0\", \"b.r1\"]\n", edge,
                        edge == 0 ? 'a' : 'b', edge == 0 ? 2 : 3);
    for (int zone = 0; zone <= edge; ++zone)
      text += fmt::format("[pop.e{}.z{}]\n", edge, zone) + balancers(random, 1, machines);
    places.push_back(fmt::format("pop.e{}", edge));
    places.push_back(edge == 1 ? "pop.e1.z1" : places.back());
  }
  text += "[domains.provider]\n";
  for (int i = 0; i < 2; ++i)
    text += fmt::format("p{} = [\"{}\", \"{}\"]\n", i, core[at(below(core.size()))], places[at(below(places.size()))]);
  std::vector<std::string> links;
  for (std::size_t i = 0; i < places.size(); ++i)
    for (std::size_t j = 0; j < i; ++j)
      if (below(4) == 0)
        links.push_back(
            fmt::format("[[links]]\nbetween = [\"{}\", \"{}\"]\nrtt_ms = {}\n", places[i], places[j], 1 + below(1000)));
  std::ranges::shuffle(links, random);
  for (std::size_t i = 0; i < links.size() && i < 9; ++i) text += links[i];
  return text;
}

struct Compared {
  const model::Cluster& cluster;
  const edges::Edges& judged;
  BruteEdges brute;

  /// The first home, in failover order, with a path that the loss spares; the shortest of those. nullopt: dark.
  std::optional<BrutePath> best_path(const std::vector<BrutePath>& paths, const Lost& lost) const {
    for (const model::PlaceIndex home : cluster.topology.places[paths.front().regions.front()].home) {
      std::optional<BrutePath> best;
      for (const BrutePath& path : paths)
        if (path.regions.back() == home && !brute.breaks(lost, path) && (!best || path.ms < best->ms)) best = path;
      if (best) return best;
    }
    return std::nullopt;
  }
  void check_losses(const edges::EdgeReach& reach, const std::vector<BrutePath>& paths) const {
    for (const std::string& loss : brute.losses("")) {
      CAPTURE(loss);
      if (brute.takes_edge({loss}, reach.edge)) continue;
      const std::optional<BrutePath> expected = best_path(paths, {loss});
      std::optional<edges::WayHome> found;
      if (!reach.homes.empty()) found = reach.homes.front();
      const auto listed = std::ranges::find(judged.losses, loss, &edges::EdgeLoss::id);
      if (listed != judged.losses.end())
        for (const edges::EdgeServed& served : listed->changed)
          if (served.edge == reach.edge) found = served.way;
      REQUIRE(found.has_value() == expected.has_value());
      if (loss.find(" - ") == std::string::npos) check_simulated(loss, reach.edge, found);
      if (!found) continue;
      CHECK(found->home == expected->regions.back());
      CHECK(*found->rtt_ms == expected->ms);
    }
  }
  /// The loss as a question of `simulate` has the same answer.
  void check_simulated(const std::string& loss, model::PlaceIndex edge,
                       const std::optional<edges::WayHome>& expected) const {
    const failure::FailureReading failure = failure::read_failure(cluster.topology, {{loss}, {}, {}});
    REQUIRE(failure.errors.empty());
    for (const edges::EdgeAfter& after : edges::edges_after(cluster, failure.failure)) {
      if (after.served.edge != edge) continue;
      CHECK(after.up);
      REQUIRE(after.served.way.has_value() == expected.has_value());
      if (expected) CHECK(after.served.way->home == expected->home);
      if (expected) CHECK(after.served.way->rtt_ms == expected->rtt_ms);
    }
  }
  bool darkens(const Lost& lost, const std::vector<BrutePath>& paths) const {
    return !brute.takes_edge(lost, paths.front().regions.front()) && !best_path(paths, lost);
  }
  /// Any `count` domains of the level, one at a time or two together.
  bool goal_met(const model::EdgeGoal& goal, const std::vector<BrutePath>& paths) const {
    if (darkens({}, paths)) return false;  // also where every domain of the level takes the edge itself
    const std::vector<std::string> losses = brute.losses(goal.level);
    for (const std::string& one : losses)
      for (const std::string& other : losses)
        if (darkens(goal.count == 1 ? Lost{one} : Lost{one, other}, paths)) return false;
    return true;
  }
};

void compare_random_networks(bool tunnels) {
  std::mt19937 random(5);
  int valid = 0, several = 0, dark = 0, met = 0;
  for (int round = 0; round < test::cases(3000); ++round) {
    const std::string text = random_network(random, tunnels);
    const layout::Reading reading = layout::read_cluster(text, "cluster.toml");
    if (!reading.cluster) continue;
    ++valid;
    CAPTURE(text);
    const model::Cluster& cluster = *reading.cluster;
    const edges::Edges judged = edges::judge_edges(cluster);
    const Compared compared{cluster, judged, BruteEdges(cluster)};
    REQUIRE(judged.edges.size() == 2);
    std::vector<bool> goals(cluster.goals.edges.size(), true);
    for (const edges::EdgeReach& reach : judged.edges) {
      const std::vector<BrutePath> paths = compared.brute.paths(reach.edge);
      REQUIRE_FALSE(paths.empty());
      REQUIRE(reach.ways == compared.brute.separate(paths));
      REQUIRE(reach.ways_at_most == reach.ways);
      several += reach.ways > 1 ? 1 : 0;
      dark += reach.ways == 0 ? 1 : 0;
      compared.check_losses(reach, paths);
      for (std::size_t i = 0; i < goals.size(); ++i)
        if (cluster.goals.edges[i].level != "node")
          goals[i] = goals[i] && compared.goal_met(cluster.goals.edges[i], paths);
    }
    for (std::size_t i = 0; i < goals.size(); ++i) {
      CAPTURE(cluster.goals.edges[i].level);
      const bool expected = goals[i];
      if (cluster.goals.edges[i].level != "node") REQUIRE(judged.goals[i].met == expected);
      met += judged.goals[i].met ? 1 : 0;
    }
  }
  CHECK(valid > 60);
  CHECK(several > 10);
  CHECK(dark > 0);
  CHECK(met > 20);
}

}  // namespace

TEST_CASE("ways, homes, round trips and goals of random networks equal those found by trying every path") {
  SUBCASE("the network finds another way") { compare_random_networks(false); }
  SUBCASE("tunnels keep theirs") { compare_random_networks(true); }
}

TEST_CASE("a way may lead through one home to another") {
  // Provider one takes the load balancers of near and own, and provider two takes near and far.
  const layout::Reading reading = layout::read_cluster(R"(
[own]
a = { managers = 1, loadbalancer = 1 }
[near]
a = { loadbalancer = 1 }
b = { workers = 1 }
[far]
a = { loadbalancer = 1 }
[pop]
kind = "edge"
home = ["near", "own", "far"]
a = { loadbalancer = 1 }
[domains.provider]
one = ["own", "near.a"]
two = ["far", "near"]
[[links]]
from = "pop"
to = ["near", "own"]
[[links]]
from = "near"
to = ["far", "own"]
)",
                                                       "cluster.toml");
  REQUIRE(reading.cluster);
  CHECK(edges::judge_edges(*reading.cluster).edges.at(0).ways == 2);
}

}  // namespace planner::test::judge_edges_test
