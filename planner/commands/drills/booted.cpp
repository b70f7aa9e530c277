#include "planner/commands/drills/booted.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/base/text/index.hpp"

namespace planner::drills {
namespace {

/// Selects the nodes that stay.
IndexedVector<model::NodeIndex, bool> kept_nodes(const model::Topology& topology,
                                                 const std::map<model::Role, int>& at_most) {
  IndexedVector<model::NodeIndex, bool> kept(topology.nodes.size(), true);
  std::map<std::pair<model::PlaceIndex, model::Role>, int> taken;
  for (const model::Pool& pool : topology.pools) {
    const auto limit = at_most.find(pool.role);
    if (limit == at_most.end() || pool.role == model::Role::manager || !pool.in_swarm) continue;
    int& count = taken[{model::ancestor(topology, pool.place, model::Level::zone).value_or(pool.place), pool.role}];
    for (const model::NodeIndex node : model::nodes_of(pool)) kept[node] = ++count <= limit->second;
  }
  return kept;
}

bool is_ipv4(const std::string& address) {
  return !address.empty() && address.find_first_not_of("0123456789.") == std::string::npos;
}

}  // namespace

std::string made_up_address(int number) {
  constexpr int kLast = 250;
  return fmt::format("198.{}.{}.{}", 18 + number / kLast / 250, number / kLast % 250, 1 + number % kLast);
}

model::Cluster shrink(const model::Cluster& cluster, const std::map<model::Role, int>& at_most) {
  return keep_nodes(cluster, kept_nodes(cluster.topology, at_most));
}

model::Cluster keep_nodes(const model::Cluster& cluster, const IndexedVector<model::NodeIndex, bool>& kept) {
  model::Cluster small = cluster;
  model::Topology& topology = small.topology;
  IndexedVector<model::NodeIndex, model::NodeIndex> now(kept.size() +
                                                        1);  // new index of each node, or of the next one that stays
  for (const model::NodeIndex i : kept.indices()) now[i + 1] = now[i] + (kept[i] ? 1 : 0);
  topology.nodes.clear();
  for (const model::NodeIndex i : kept.indices())
    if (kept[i]) topology.nodes.push_back(cluster.topology.nodes[i]);
  for (model::Pool& pool : topology.pools) {
    const model::NodeIndex first = now[pool.first_node];
    pool.node_count = now[pool.first_node + pool.node_count] - first;
    pool.first_node = first;
    pool.count = pool.node_count;
    pool.scaling.reset();
  }
  for (model::Place& place : topology.places) {
    const model::NodeIndex first = now[place.first_node];
    place.node_count = now[place.first_node + place.node_count] - first;
    place.first_node = first;
  }
  for (model::FailureDomain& domain : topology.domains) {
    std::vector<model::NodeIndex> nodes;
    for (const model::NodeIndex node : domain.nodes)
      if (kept[node]) nodes.push_back(now[node]);
    domain.nodes = std::move(nodes);
  }
  return small;
}

RehearsedEngines engines_of(const model::Cluster& cluster) {
  const model::Topology& topology = cluster.topology;
  RehearsedEngines engines;
  bool usable = true;  // whether the spec's addresses can be used
  std::set<std::string> taken;
  for (const model::Node& node : topology.nodes) {
    const model::Pool& pool = topology.pools[node.pool];
    if (!pool.in_swarm) continue;
    const model::PlaceIndex zone = model::ancestor(topology, pool.place, model::Level::zone).value_or(pool.place);
    engines.push_back({node.id, node.address, true, topology.places[zone].id, pool.role});
    if (node.address.empty()) continue;
    usable = usable && is_ipv4(node.address) && taken.insert(node.address).second;
  }
  if (!usable) taken.clear();
  int number = 0;
  for (RehearsedEngine& engine : engines) {
    if (usable && !engine.address.empty()) continue;
    engine.address_given = false;
    do engine.address = made_up_address(number++);
    while (taken.contains(engine.address));
  }
  return engines;
}

std::vector<std::string> zones_of(const RehearsedEngines& engines) {
  std::vector<std::string> zones;
  for (const RehearsedEngine& engine : engines)
    if (std::ranges::find(zones, engine.zone) == zones.end()) zones.push_back(engine.zone);
  return zones;
}

}  // namespace planner::drills
