#include "planner/base/model/topology.hpp"

#include <algorithm>

#include "planner/base/model/cluster.hpp"

namespace planner::model {

std::string_view name_of(Level level) {
  switch (level) {
    case Level::group: return "group";
    case Level::region: return "region";
    case Level::zone: return "zone";
    case Level::rack: return "rack";
    case Level::node: break;
  }
  return "node";
}

std::string_view name_of(Role role) {
  switch (role) {
    case Role::manager: return "manager";
    case Role::loadbalancer: return "loadbalancer";
    case Role::worker: return "worker";
    case Role::service: break;
  }
  return "service";
}

std::string_view name_of(Availability availability) {
  switch (availability) {
    case Availability::active: return "active";
    case Availability::pause: return "pause";
    case Availability::drain: break;
  }
  return "drain";
}

std::string_view name_of(Control control) { return control == Control::centralized ? "centralized" : "decentralized"; }

namespace {

const Pool& pool_of(const Topology& topology, NodeIndex node) { return topology.pools[topology.nodes[node].pool]; }

}  // namespace

void add(RoleCounts& counts, Role role, int count) {
  switch (role) {
    case Role::manager: counts.manager += count; break;
    case Role::loadbalancer: counts.loadbalancer += count; break;
    case Role::worker: counts.worker += count; break;
    case Role::service: counts.service += count; break;
  }
}

Role role_of(const Topology& topology, NodeIndex node) { return pool_of(topology, node).role; }

PlaceIndex place_of(const Topology& topology, NodeIndex node) { return pool_of(topology, node).place; }

std::optional<PlaceIndex> ancestor(const Topology& topology, PlaceIndex place, Level level) {
  for (std::optional<PlaceIndex> at = place; at;) {
    const Place& here = topology.places[*at];
    if (here.level == level) return at;
    at = here.parent;
  }
  return std::nullopt;
}

std::vector<NodeIndex> managers_of(const Topology& topology) {
  std::vector<NodeIndex> managers;
  for (const Pool& pool : topology.pools) {
    if (pool.role != Role::manager) continue;
    for (const NodeIndex node : nodes_of(pool)) managers.push_back(node);
  }
  return managers;
}

std::vector<std::string> place_ids(const Topology& topology, const std::vector<PlaceIndex>& places) {
  std::vector<std::string> ids;
  for (const PlaceIndex place : places) ids.push_back(topology.places[place].id);
  return ids;
}

std::vector<NodeIndex> managers_up(const Topology& topology) {
  std::vector<NodeIndex> managers = managers_of(topology);
  std::erase_if(managers, [&](NodeIndex manager) { return pool_of(topology, manager).down; });
  return managers;
}

std::vector<NodeIndex> managers_down(const Topology& topology) {
  std::vector<NodeIndex> managers = managers_of(topology);
  std::erase_if(managers, [&](NodeIndex manager) { return !pool_of(topology, manager).down; });
  return managers;
}

std::vector<NodeIndex> nodes_of(const Topology& topology, const FailureDomain& domain) {
  if (!domain.place) return domain.nodes;
  const IndexRange<NodeIndex> nodes = nodes_of(topology.places[*domain.place]);
  return {nodes.begin(), nodes.end()};
}

RoleCounts count_roles(const Topology& topology) {
  RoleCounts counts;
  for (const Pool& pool : topology.pools) add(counts, pool.role, pool.count);
  return counts;
}

RoleCounts count_roles(const Topology& topology, const FailureDomain& domain) {
  RoleCounts counts;
  if (domain.place) {
    const Place& place = topology.places[*domain.place];
    for (const PoolIndex index : pools_of(place)) {
      const Pool& pool = topology.pools[index];
      add(counts, pool.role, pool.count);
    }
    return counts;
  }
  for (NodeIndex node : domain.nodes) add(counts, role_of(topology, node), 1);
  for (PoolIndex index : domain.pools) {
    const Pool& pool = topology.pools[index];
    add(counts, pool.role, pool.count);
  }
  return counts;
}

int count_places(const Topology& topology, Level level) {
  return static_cast<int>(
      std::count_if(topology.places.begin(), topology.places.end(), [&](const Place& p) { return p.level == level; }));
}

bool lies_in(const Topology& topology, PlaceIndex place, const std::vector<PlaceIndex>& places) {
  for (std::optional<PlaceIndex> here = place; here; here = topology.places[*here].parent)
    if (std::ranges::find(places, *here) != places.end()) return true;
  return false;
}

bool has_load_balancer(const Topology& topology) {
  const auto has_machines = [](const Pool& pool) {
    return pool.role == Role::loadbalancer && (pool.count > 0 || pool.scaling);
  };
  return std::ranges::any_of(topology.pools, has_machines) ||
         std::ranges::any_of(topology.places, [](const Place& place) { return !place.endpoint.empty(); });
}

}  // namespace planner::model
