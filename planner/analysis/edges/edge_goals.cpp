// Question: can the loss of any k domains of one level leave an edge dark?
// Model: way_home.cpp. An edge that is lost itself does not count.
// Idea: whatever loss leaves the edge dark also breaks the way that it uses now. So one of the k domains takes part of
// a region on that way. Try each of them, find the way that the edge uses then, and go on with k − 1.
//
// Example: ams is at home in fra and iad, and the goal is one region. Its way uses the region fra alone: without it the
// edge reaches iad, so the goal is met. For two regions the search tries fra, then iad: dark.
//
// Cost: for each edge (domains on a way)^k searches for a way, counted as steps. Source: own; a bounded search tree, as
// in Downey and Fellows, Parameterized Complexity, 1999.
#include <algorithm>
#include <cmath>
#include <limits>
#include <set>

#include "planner/analysis/edges/judge_edges.hpp"
#include "planner/analysis/edges/way_home.hpp"
#include "planner/analysis/links/measured_rtts.hpp"
#include "planner/base/text/index.hpp"

namespace planner::edges {
namespace {

/// A loss that is tried, with its name.
struct Named {
  Loss loss;
  std::string name;
};

struct DarkSearch {
  const model::Cluster& cluster;
  const Network& network;
  const std::string& level;
  std::int64_t steps;
  Outage outage;
  Wayfinder finder;
  std::vector<Named> chosen = {};

  DarkSearch(const model::Cluster& all, const Network& regions, const std::string& of_level, std::int64_t limit)
      : cluster(all), network(regions), level(of_level), steps(limit), outage(regions, all.topology), finder(regions) {}

  /// Losses of this level that may break the way.
  std::vector<Named> near(const Way& way) const {
    std::vector<Named> losses;
    if (level == model::name_of(model::Level::node)) {  // only load balancers of the home, and relays on the way
      const auto add = [&](model::NodeIndex node) {
        losses.push_back({loss_of_node(network, node), cluster.topology.nodes[node].id});
      };
      for (const Entry& entry : network.entries)
        if (entry.region == way.home() && entry.node) add(*entry.node);
      for (std::size_t hop = 1; network.tunnels && hop < way.hops.size(); ++hop)
        add(*network.relays[at(way.hops[hop].from)]);
      return losses;
    }
    for (const int index : losses_near(network, way)) {
      const Loss& loss = network.losses[at(index)];
      if (loss.domain && cluster.topology.domains[*loss.domain].level == level)
        losses.push_back({loss, name_of(cluster, loss)});
    }
    return losses;
  }
  /// True if losing `count` more domains leaves the edge dark; they are in `chosen` then.
  bool darkens(const Edge& edge, int count) {
    if (--steps < 0) return false;
    const std::optional<Way> way = finder.to_serving_home(outage, edge);
    if (!way) return true;
    if (count == 0) return false;
    for (Named& loss : near(*way)) {
      outage.lose(loss.loss);
      chosen.push_back(loss);
      const bool dark = outage.edge_up(edge.region) && darkens(edge, count - 1);
      outage.restore(loss.loss);
      if (dark) return true;
      chosen.pop_back();
    }
    return false;
  }
};

/// The edges that these losses leave dark.
std::vector<model::PlaceIndex> dark_after(DarkSearch& search) {
  std::vector<model::PlaceIndex> dark;
  for (const Named& loss : search.chosen) search.outage.lose(loss.loss);
  for (const Edge& edge : search.network.edges)
    if (search.outage.edge_up(edge.region) && !search.finder.to_serving_home(search.outage, edge))
      dark.push_back(search.network.regions[at(edge.region)]);
  for (const Named& loss : search.chosen) search.outage.restore(loss.loss);
  return dark;
}

/// The number of domains of this level that hold the homes of an edge, if it is at most `count`; else 0.
int too_few_homes(const model::Topology& topology, model::PlaceIndex edge, const model::EdgeGoal& goal) {
  std::set<model::PlaceIndex> holders;
  for (const model::PlaceIndex home : topology.places[edge].home)
    for (std::optional<model::PlaceIndex> here = home; here; here = topology.places[*here].parent)
      if (model::name_of(topology.places[*here].level) == goal.level) holders.insert(*here);
  return static_cast<int>(holders.size()) <= goal.count ? static_cast<int>(holders.size()) : 0;
}

EdgeGoalJudged judge_goal(const model::Cluster& cluster, const Network& network, const model::EdgeGoal& goal,
                          std::int64_t steps) {
  DarkSearch search(cluster, network, goal.level, steps);
  EdgeGoalJudged judged;
  for (const Edge& edge : network.edges) {
    if (!search.darkens(edge, goal.count)) continue;
    judged.met = false;
    for (const Named& loss : search.chosen) judged.lost.push_back(loss.name);
    judged.dark = dark_after(search);
    judged.homes = too_few_homes(cluster.topology, network.regions[at(edge.region)], goal);
    return judged;
  }
  judged.proved = search.steps >= 0;
  return judged;
}

/// The round trip of light in a straight fibre to the nearest region of the Swarm; 0 if a location is missing.
double light_to_nearest(const model::Topology& topology, model::PlaceIndex edge) {
  double nearest = std::numeric_limits<double>::infinity();
  for (const model::PlaceIndex i : topology.places.indices())
    if (topology.places[i].level == model::Level::region && !topology.places[i].edge)
      nearest = std::min(nearest, links::estimated_rtt_ms(topology, edge, i) / links::kRouteFactor);
  return std::isfinite(nearest) ? nearest : 0;
}

}  // namespace

std::vector<EdgeGoalJudged> judge_edge_goals(const model::Cluster& cluster, const Network& network,
                                             std::int64_t steps) {
  std::vector<EdgeGoalJudged> judged;
  for (const model::EdgeGoal& goal : cluster.goals.edges) judged.push_back(judge_goal(cluster, network, goal, steps));
  return judged;
}

std::optional<EdgeRttJudged> judge_edge_rtt(const model::Cluster& cluster, const Network& network) {
  if (!cluster.goals.edge_rtt) return std::nullopt;
  EdgeRttJudged judged;
  judged.allowed_ms = cluster.goals.edge_rtt->seconds * 1000;
  const Outage nothing(network, cluster.topology);
  Wayfinder finder(network);
  for (const Edge& edge : network.edges) {
    const std::optional<Way> way = finder.to_serving_home(nothing, edge);
    if (!way) continue;
    if (!std::isfinite(way->ms)) {
      ++judged.unknown;
      continue;
    }
    if (judged.edge && way->ms <= judged.found_ms) continue;
    judged.found_ms = way->ms;
    judged.edge = network.regions[at(edge.region)];
    judged.home = network.regions[at(way->home())];
    judged.estimated = way->estimated;
  }
  if (judged.edge && !judged.met())
    if (const double light = light_to_nearest(cluster.topology, *judged.edge); light > judged.allowed_ms)
      judged.light_ms = light;
  return judged;
}

}  // namespace planner::edges
