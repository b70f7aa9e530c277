#include "planner/base/model/edit_topology.hpp"

#include <algorithm>
#include <utility>

namespace planner::model {
namespace {

/// `first` maps each old pool index, and the index past the end, to the first new pool that it has become.
void renumber_pools(Topology& topology, const IndexedVector<PoolIndex, PoolIndex>& first) {
  for (Place& place : topology.places) {
    place.pool_count =
        first[PoolIndex(place.first_pool.value() + place.pool_count)].value() - first[place.first_pool].value();
    place.first_pool = first[place.first_pool];
  }
  for (FailureDomain& domain : topology.domains)
    for (PoolIndex& pool : domain.pools) pool = first[pool];
}

}  // namespace

void separate_nodes(Topology& topology, const std::set<NodeIndex>& nodes) {
  IndexedVector<PoolIndex, Pool> pools;
  IndexedVector<PoolIndex, PoolIndex> first;
  for (const Pool& pool : topology.pools) {
    first.push_back(pools.next());
    if (pool.node_count == 0) pools.push_back(pool);
    bool goes_on = false;
    for (const NodeIndex node : nodes_of(pool)) {
      if (!goes_on || nodes.contains(node)) {
        Pool& piece = pools[pools.push_back(pool)];
        piece.first_node = node;
        piece.count = 0;
      }
      pools.back().node_count = ++pools.back().count;
      topology.nodes[node].pool = PoolIndex(pools.size() - 1);
      goes_on = !nodes.contains(node);
    }
  }
  first.push_back(pools.next());
  topology.pools = std::move(pools);
  renumber_pools(topology, first);
}

void set_label(Labels& labels, const std::string& key, const std::string& value) {
  std::erase_if(labels, [&](const auto& label) { return label.first == key; });
  labels.emplace_back(key, value);
  std::ranges::sort(labels);
}

void insert_node(Cluster& cluster, const std::string& name, Pool pool, const std::vector<DomainIndex>& domains) {
  Topology& topology = cluster.topology;
  const PlaceIndex place = pool.place;
  const NodeIndex node = topology.places[place].first_node;
  const PoolIndex own = topology.places[place].first_pool;
  const auto shift = [](auto& index, auto from) {
    if (index >= from) ++index;
  };
  IndexedVector<NodeIndex, Node> nodes;
  for (const NodeIndex each : topology.nodes.indices()) {
    if (each == node) nodes.push_back({name, own, "", ""});
    shift(nodes[nodes.push_back(std::move(topology.nodes[each]))].pool, own);
  }
  if (!nodes.has(node)) nodes.push_back({name, own, "", ""});
  pool.first_node = node;
  pool.count = pool.node_count = 1;
  IndexedVector<PoolIndex, Pool> pools;
  for (const PoolIndex each : topology.pools.indices()) {
    if (each == own) pools.push_back(pool);
    Pool& moved = pools[pools.push_back(std::move(topology.pools[each]))];
    if (each >= own) ++moved.first_node;
  }
  if (!pools.has(own)) pools.push_back(pool);
  topology.nodes = std::move(nodes);
  topology.pools = std::move(pools);
  for (const PlaceIndex index : topology.places.indices()) {
    Place& each = topology.places[index];
    if (index > place) {
      ++each.first_node;
      ++each.first_pool;
    } else if (lies_in(topology, place, {index})) {
      ++each.node_count;
      ++each.pool_count;
    }
  }
  for (FailureDomain& domain : topology.domains) {
    for (NodeIndex& each : domain.nodes) shift(each, node);
    for (PoolIndex& each : domain.pools) shift(each, own);
  }
  for (const DomainIndex domain : domains) {
    std::vector<NodeIndex>& members = topology.domains[domain].nodes;
    members.insert(std::ranges::lower_bound(members, node), node);
  }
  for (DataQuorum& quorum : cluster.quorums)
    for (OutsideMember& member : quorum.members)
      if (member.node) shift(*member.node, node);
  if (!cluster.live) return;
  for (NodeIndex& each : cluster.live->unplaced) shift(each, node);
  for (RunningTask& task : cluster.live->tasks) shift(task.node, node);
}

std::string next_name(std::string name, const std::set<std::string>& taken) {
  constexpr std::size_t kMostDigits = 6;
  const std::size_t digits = name.size() - (name.find_last_not_of("0123456789") + 1);
  const bool counted = digits > 0 && digits <= kMostDigits;
  const std::string stem = counted ? name.substr(0, name.size() - digits) : name + "-";
  for (int number = counted ? std::stoi(name.substr(stem.size())) : 1; taken.contains(name);) {
    const std::string next = std::to_string(++number);
    name = stem + std::string(counted && digits > next.size() ? digits - next.size() : 0, '0') + next;
  }
  return name;
}

}  // namespace planner::model
