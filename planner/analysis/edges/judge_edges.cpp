// Question: after each single loss, which home serves each edge, over which way, and which edges are dark?
// Idea: a loss matters to an edge only if it breaks the way that the edge uses now, because no loss makes another way
// better. So only the losses near that way are tried: its links, and the domains that take part of a region on it.
//
// Example: of 2,000 links and 50 regions an edge with a direct link to its home uses one link and one region. Four
// losses are tried for it: the link, the region, its zone and its group.
//
// Cost: for each edge one shortest path, and one more for each loss that breaks it.
#include "planner/analysis/edges/judge_edges.hpp"

#include <algorithm>

#include "planner/analysis/edges/way_home.hpp"
#include "planner/base/text/index.hpp"

namespace planner::edges {
namespace {

/// Tries the losses of one edge after the other.
struct LossEvaluator {
  const Network& network;
  Wayfinder& finder;
  Outage outage;
  std::vector<std::vector<EdgeServed>> changed;  // by loss

  LossEvaluator(const Network& all, const model::Topology& topology, Wayfinder& ways)
      : network(all), finder(ways), outage(all, topology), changed(all.losses.size()) {}

  void try_loss(const Edge& edge, const Way& way, int index) {
    const Loss& loss = network.losses[at(index)];
    outage.lose(loss);
    if (outage.edge_up(edge.region) && !holds(outage, way))
      changed[at(index)].push_back(
          {network.regions[at(edge.region)], way_home(network, finder.to_serving_home(outage, edge))});
    outage.restore(loss);
  }
  void judge(const Edge& edge, const Way& way) {
    for (const int loss : losses_near(network, way)) try_loss(edge, way, loss);
  }
};

EdgeReach reach_of(const model::Cluster& cluster, const Network& network, const Edge& edge, const Outage& nothing,
                   Wayfinder& finder, WayCounter& counter) {
  EdgeReach reach{network.regions[at(edge.region)], {}, 0, 0, {}, {}};
  for (const int home : edge.homes) {
    if (!nothing.serves(home, edge.region)) reach.without_entry.push_back(network.regions[at(home)]);
    if (const std::optional<Way> way = finder.to_home(nothing, edge, home))
      reach.homes.push_back(*way_home(network, way));
  }
  SeparateWays ways = counter.count(edge);
  reach.ways = ways.count;
  reach.ways_at_most = ways.at_most;
  for (const int loss : ways.shared) reach.shared.push_back(name_of(cluster, network.losses[at(loss)]));
  return reach;
}

}  // namespace

Edges judge_edges(const model::Cluster& cluster) {
  Edges edges;
  if (std::ranges::none_of(cluster.topology.places, &model::Place::edge)) return edges;
  const Network network = map_network(cluster);
  const Outage nothing(network, cluster.topology);
  Wayfinder finder(network);
  WayCounter counter(network, cluster.topology);
  LossEvaluator losses(network, cluster.topology, finder);
  for (const Edge& edge : network.edges) {
    edges.edges.push_back(reach_of(cluster, network, edge, nothing, finder, counter));
    if (const std::optional<Way> way = finder.to_serving_home(nothing, edge)) losses.judge(edge, *way);
  }
  for (std::size_t i = 0; i < network.losses.size(); ++i) {
    if (losses.changed[i].empty()) continue;
    const Loss& loss = network.losses[i];
    edges.losses.push_back({name_of(cluster, loss), loss.domain ? cluster.topology.domains[*loss.domain].level : "link",
                            std::move(losses.changed[i])});
  }
  edges.goals = judge_edge_goals(cluster, network);
  edges.rtt = judge_edge_rtt(cluster, network);
  return edges;
}

}  // namespace planner::edges
