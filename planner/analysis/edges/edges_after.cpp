#include "planner/analysis/edges/edges_after.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/edges/way_home.hpp"
#include "planner/analysis/failure/promise.hpp"
#include "planner/base/text/index.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::edges {
namespace {

/// A drained load balancer runs no task, so it serves nobody.
bool is_down(const failure::Failure& failure, const Entry& entry) {
  if (entry.node) return failure.down[*entry.node] || failure.drained[*entry.node];
  return entry.pool && (failure.down_pools[*entry.pool] || failure.drained_pools[*entry.pool]);
}

Loss loss_of(const model::Topology& topology, const Network& network, const failure::Failure& failure) {
  Loss loss;
  for (std::size_t zone = 0; zone < network.zones.size(); ++zone)
    if (failure::is_lost(topology, failure, network.zones[zone])) loss.zones.push_back(static_cast<int>(zone));
  for (std::size_t i = 0; i < network.entries.size(); ++i) {
    const Entry& entry = network.entries[i];
    const bool managed = !entry.node && !entry.pool;
    if (is_down(failure, entry) || (managed && std::ranges::binary_search(loss.zones, entry.zone)))
      loss.entries.push_back(static_cast<int>(i));
  }
  for (std::size_t region = 0; region < network.relays.size(); ++region)
    if (const std::optional<model::NodeIndex> relay = network.relays[region]; relay && failure.down[*relay])
      loss.relays.push_back(static_cast<int>(region));
  return loss;
}

/// Everything about one failure that both questions need.
struct AfterFailure {
  const model::Cluster& cluster;
  Network network;
  Loss loss;
  Wayfinder finder;

  AfterFailure(const model::Cluster& all, const failure::Failure& failure)
      : cluster(all), network(map_network(all)), loss(loss_of(all.topology, network, failure)), finder(network) {}

  std::vector<EdgeAfter> serve(const std::vector<failure::Cut>& cuts) {
    const Outage nothing(network, cluster.topology);
    Outage after(network, cluster.topology);
    after.lose(loss);
    for (const failure::Cut& cut : cuts) after.cut(cut.from, cut.to);
    std::vector<EdgeAfter> served;
    for (const Edge& edge : network.edges)
      served.push_back({{network.regions[at(edge.region)], way_home(network, finder.to_serving_home(after, edge))},
                        after.edge_up(edge.region),
                        way_home(network, finder.to_serving_home(nothing, edge))});
    return served;
  }
};

std::vector<std::string> dark_edges(const model::Topology& topology, const std::vector<EdgeAfter>& edges) {
  std::vector<std::string> dark;
  for (const EdgeAfter& edge : edges)
    if (edge.up && !edge.served.way) dark.push_back(topology.places[edge.served.edge].id);
  return dark;
}

/// Returns whether the goal covers the loss: the zones and load balancers that it takes.
bool covers(const model::Topology& topology, const AfterFailure& after, const model::EdgeGoal& goal) {
  std::vector<model::PlaceIndex> zones;
  std::vector<model::NodeIndex> nodes;
  for (const int zone : after.loss.zones) zones.push_back(after.network.zones[at(zone)]);
  for (const int entry : after.loss.entries)
    if (const std::optional<model::NodeIndex> node = after.network.entries[at(entry)].node) nodes.push_back(*node);
  for (const int region : after.loss.relays) nodes.push_back(*after.network.relays[at(region)]);
  return failure::promised(topology, {{{goal.level, goal.count}}, false, goal.where}, nodes, zones);
}

failure::GoalAfter rtt_goal(const model::Topology& topology, const std::vector<EdgeAfter>& edges, double allowed_ms) {
  failure::GoalAfter result{"edge_rtt", true, ""};
  double longest = allowed_ms;
  for (const EdgeAfter& edge : edges) {
    if (!edge.served.way || edge.served.way->rtt_ms.value_or(0) <= longest) continue;
    longest = *edge.served.way->rtt_ms;
    result.met = false;
    result.why = fmt::format("{} is {} from {}, which serves it now; the goal is {}",
                             topology.places[edge.served.edge].id, text::milliseconds(longest),
                             topology.places[edge.served.way->home].id, text::milliseconds(allowed_ms));
  }
  return result;
}

}  // namespace

std::vector<EdgeAfter> edges_after(const model::Cluster& cluster, const failure::Failure& failure) {
  if (std::ranges::none_of(cluster.topology.places, &model::Place::edge)) return {};
  AfterFailure after(cluster, failure);
  return after.serve(failure.cuts);
}

std::vector<failure::GoalAfter> edge_goals_after(const model::Cluster& cluster, const failure::Failure& failure) {
  std::vector<failure::GoalAfter> goals;
  if (cluster.goals.edges.empty() && !cluster.goals.edge_rtt) return goals;
  AfterFailure after(cluster, failure);
  const std::vector<std::string> dark = dark_edges(cluster.topology, after.serve({}));
  for (const model::EdgeGoal& goal : cluster.goals.edges) {
    const bool met = dark.empty() || !covers(cluster.topology, after, goal);
    goals.push_back(
        {"edges." + goal.level, met,
         met ? "" : fmt::format("the goal covers this loss, but no home serves {}", text::enumerate(dark))});
  }
  if (cluster.goals.edge_rtt)
    goals.push_back(rtt_goal(cluster.topology, after.serve(failure.cuts), cluster.goals.edge_rtt->seconds * 1000));
  return goals;
}

}  // namespace planner::edges
