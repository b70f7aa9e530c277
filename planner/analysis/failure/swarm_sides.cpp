// Question: after losses and cuts, which nodes are on one side, and which of them does the leader mark Down?
// Model: a side is a set of places that are connected, directly or through others. A leader with a majority stays,
// because its followers ignore requests for votes. It marks each node Down whose heartbeats do not reach it.
//
// Example: a manager and a worker in each of a, b, c, and the cut a:c. With the leader in a, the manager of c is Down,
// and the worker of c reports through b. With the leader in b nobody is Down.
//
// Cost: for each class of places with a leader, nodes plus classes squared.
// Source: swarmkit, manager/state/raft/raft.go, CheckQuorum; docs/evidence.md.
#include "planner/analysis/failure/swarm_sides.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/graph/components.hpp"
#include "planner/base/text/index.hpp"

namespace planner::failure {
namespace {

int swarm_nodes_up(const model::Topology& topology, const Failure& failure, model::PoolIndex index) {
  const model::Pool& pool = topology.pools[index];
  if (!pool.in_swarm) return 0;
  if (pool.scaling) return failure.down_pools[index] ? 0 : pool.count;
  int up = 0;
  for (const model::NodeIndex node : model::nodes_of(pool)) up += failure.down[node] ? 0 : 1;
  return up;
}

std::vector<Side> sides_of(const model::Topology& topology, const Failure& failure,
                           const links::Reachability& reached) {
  const auto classes = static_cast<int>(reached.reaches.size());
  graph::Components connected(classes);
  for (int a = 0; a < classes; ++a)
    for (int b = a + 1; b < classes; ++b)
      if (reached.reaches[at(a)][at(b)]) connected.add_edge(a, b);
  std::map<int, Side> by_root;
  for (const model::PoolIndex index : topology.pools.indices()) {
    const model::Pool& pool = topology.pools[index];
    const int up = swarm_nodes_up(topology, failure, index);
    if (up == 0) continue;
    Side& side = by_root[connected.root_of(reached.class_of_place[pool.place])];
    model::add(side.nodes, pool.role, up);
    if (side.places.empty() || side.places.back() != pool.place) side.places.push_back(pool.place);
  }
  std::vector<Side> sides;
  for (auto& [root, side] : by_root) {
    std::ranges::sort(side.places);
    sides.push_back(std::move(side));
  }
  std::ranges::sort(sides, [](const Side& a, const Side& b) {
    return a.nodes.manager != b.nodes.manager ? a.nodes.manager > b.nodes.manager : a.places < b.places;
  });
  return sides;
}

std::vector<int> managers_by_class(const model::Topology& topology, const Failure& failure,
                                   const links::Reachability& reached) {
  std::vector<int> managers(reached.reaches.size(), 0);
  for (const model::NodeIndex manager : model::managers_of(topology))
    if (!failure.down[manager]) ++managers[at(reached.class_of_place[model::place_of(topology, manager)])];
  return managers;
}

bool all_reach_each_other(const links::Reachability& reached, const Side& side) {
  std::set<int> classes;
  for (const model::PlaceIndex place : side.places) classes.insert(reached.class_of_place[place]);
  for (const int a : classes)
    for (const int b : classes)
      if (!reached.reaches[at(a)][at(b)]) return false;
  return true;
}

/// Returns the nodes of the first side that are up, and that a leader in this class does not hear.
std::vector<model::NodeIndex> unheard(const model::Topology& topology, const Failure& failure, const Reach& reach,
                                      int leader) {
  const links::Reachability& reached = reach.reached;
  const std::vector<bool> through_managers =
      reached.heard_through_managers(std::span(&leader, 1), managers_by_class(topology, failure, reached));
  std::vector<model::NodeIndex> down;
  for (const model::NodeIndex node : topology.nodes.indices()) {
    const model::Pool& pool = topology.pools[topology.nodes[node].pool];
    if (!pool.in_swarm || failure.down[node] || !std::ranges::binary_search(reach.sides.front().places, pool.place))
      continue;
    const std::vector<bool>& is_heard =
        pool.role == model::Role::manager ? reached.reaches[at(leader)] : through_managers;
    if (!is_heard[at(reached.class_of_place[pool.place])]) down.push_back(node);
  }
  return down;
}

}  // namespace

std::vector<bool> parts_down(const links::SiteMap& map, const model::Topology& topology, const Failure& failure) {
  std::vector<bool> down(map.part_places.size(), false);
  for (const model::PlaceIndex place : failure.places)
    for (const int part : links::parts_inside(map, topology, place)) down[at(part)] = true;
  return down;
}

links::TunnelWays tunnels_along_links(const model::Cluster& cluster) {
  return cluster.links.empty() || !links::has_tunnels(cluster) ? links::TunnelWays() : links::tunnel_ways(cluster);
}

links::Reachability reachability(const model::Cluster& cluster, const links::SiteMap& map, const Failure& failure) {
  return reachability(cluster, map, tunnels_along_links(cluster), failure, {});
}

links::Reachability reachability(const model::Cluster& cluster, const links::SiteMap& map,
                                 const links::TunnelWays& tunnels, const Failure& failure,
                                 std::span<const model::PlaceIndex> also) {
  const model::Topology& topology = cluster.topology;
  links::Outage outage(map, parts_down(map, topology, failure));
  for (const Cut& cut : failure.cuts) outage.cut(topology, cut.from, cut.to);
  std::vector<model::PlaceIndex> places;
  for (const model::PoolIndex pool : topology.pools.indices())
    if (swarm_nodes_up(topology, failure, pool) > 0) places.push_back(topology.pools[pool].place);
  for (const model::PlaceIndex place : also) {
    const int site = map.site_of_place[place];
    const bool is_reachable = site >= 0 && (tunnels.regions.empty() || outage.site_is_up(site));
    if (cluster.links.empty() || is_reachable) places.push_back(place);
  }
  return links::reachability(cluster, map, {tunnels, failure.down}, outage, places);
}

Reach reach_after(const model::Cluster& cluster, const links::SiteMap& map, std::span<const model::NodeIndex> managers,
                  const Failure& failure) {
  const model::Topology& topology = cluster.topology;
  Reach reach{reachability(cluster, map, failure), {}, std::vector<bool>(managers.size(), false), 0};
  reach.sides = sides_of(topology, failure, reach.reached);
  const std::vector<int> leading = reach.reached.leading_classes(
      managers_by_class(topology, failure, reach.reached), quorum::majority_of(static_cast<int>(managers.size())));
  for (std::size_t i = 0; i < managers.size(); ++i) {
    if (failure.down[managers[i]]) continue;
    ++reach.managers_up;
    reach.may_lead[i] =
        std::ranges::binary_search(leading, reach.reached.class_of_place[model::place_of(topology, managers[i])]);
  }
  return reach;
}

std::vector<UnderLeaders> down_by_leader(const model::Topology& topology, const Failure& failure, const Reach& reach,
                                         const std::vector<model::NodeIndex>& leaders) {
  if (all_reach_each_other(reach.reached, reach.sides.front())) return {};
  std::vector<UnderLeaders> outcomes;
  std::map<int, std::size_t> outcome_of_class;
  for (const model::NodeIndex leader : leaders) {
    const int home = reach.reached.class_of_place[model::place_of(topology, leader)];
    if (!outcome_of_class.contains(home)) {
      std::vector<model::NodeIndex> down = unheard(topology, failure, reach, home);
      const auto same = std::ranges::find(outcomes, down, &UnderLeaders::down);
      outcome_of_class[home] = at(same - outcomes.begin());
      if (same == outcomes.end()) outcomes.push_back({{}, std::move(down)});
    }
    outcomes[outcome_of_class[home]].leaders.push_back(leader);
  }
  return outcomes;
}

}  // namespace planner::failure
