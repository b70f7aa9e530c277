#include "planner/commands/drills/booted.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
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

int most_in_a_pool(const model::Cluster& cluster, model::Role role) {
  int most = 0;
  for (const model::Pool& pool : cluster.topology.pools)
    if (pool.role == role) most = std::max(most, pool.node_count);
  return most;
}

}  // namespace

std::string made_up_address(int number) {
  constexpr int kLast = 250;
  return fmt::format("198.{}.{}.{}", 18 + number / kLast / 250, number / kLast % 250, 1 + number % kLast);
}

model::Cluster shrink(const model::Cluster& cluster, const std::map<model::Role, int>& at_most) {
  return keep_nodes(cluster, kept_nodes(cluster.topology, at_most));
}

std::optional<model::Cluster> shrink_with_quorums(const model::Cluster& cluster,
                                                  const std::map<model::Role, int>& at_most) {
  model::Cluster small = shrink(cluster, at_most);
  for (model::Pool& pool : small.topology.pools) pool.down = false;
  small.quorums = cluster.quorums;
  const auto& nodes = small.topology.nodes;
  for (model::DataQuorum& quorum : small.quorums)
    for (model::OutsideMember& member : quorum.members) {
      if (!member.node) continue;
      const auto same = std::ranges::find(nodes, cluster.topology.nodes[*member.node].id, &model::Node::id);
      if (same == nodes.end()) return std::nullopt;
      member.node = model::NodeIndex(static_cast<int>(same - nodes.begin()));
    }
  return small;
}

model::Cluster keep_nodes(const model::Cluster& cluster, const IndexedVector<model::NodeIndex, bool>& kept) {
  model::Cluster small = cluster;
  small.quorums.clear();  // their members may be on nodes that are left out
  small.swarm_id.clear();  // A rehearsal makes a Swarm of its own.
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
    const model::PlaceIndex region = model::ancestor(topology, zone, model::Level::region).value_or(zone);
    RehearsedEngine engine{
        node.id, node.address, true, topology.places[zone].id, pool.role, topology.places[region].id};
    for (const auto& [key, value] : pool.engine_labels.value_or(model::Labels()))
      engine.engine_labels.push_back(key + "=" + value);
    engines.push_back(std::move(engine));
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

std::optional<std::pair<model::Role, int>> read_scale(std::string_view text) {
  const std::size_t equals = text.find('=');
  if (equals == std::string_view::npos) return std::nullopt;
  const std::string_view role = text.substr(0, equals), number = text.substr(equals + 1);
  int count = 0;
  const auto [end, failed] = std::from_chars(number.data(), number.data() + number.size(), count);
  if (failed != std::errc() || end != number.data() + number.size() || count < 0) return std::nullopt;
  for (const model::Role each : {model::Role::loadbalancer, model::Role::worker})
    if (model::name_of(each) == role) return std::pair{each, count};
  return std::nullopt;
}

std::vector<SmallerLayout> smaller_layouts(const model::Cluster& cluster) {
  std::vector<SmallerLayout> layouts;
  std::size_t last = engines_of(shrink(cluster, {})).size();
  const auto add = [&](std::vector<std::pair<model::Role, int>> at_most) {
    const std::size_t engines = engines_of(shrink(cluster, {at_most.begin(), at_most.end()})).size();
    if (engines >= last) return;
    layouts.push_back({std::move(at_most), engines});
    last = engines;
  };
  for (int count = most_in_a_pool(cluster, model::Role::worker); count >= 1; --count)
    add({{model::Role::worker, count}});
  for (int count = most_in_a_pool(cluster, model::Role::loadbalancer); count >= 1; --count)
    add({{model::Role::worker, 1}, {model::Role::loadbalancer, count}});
  add({{model::Role::worker, 0}, {model::Role::loadbalancer, 0}});
  return layouts;
}

}  // namespace planner::drills
