#include "planner/analysis/geodns/entrances.hpp"

#include <algorithm>

#include "planner/analysis/links/measured_rtts.hpp"
#include "planner/base/docker/address.hpp"

namespace planner::geodns {
namespace {

void add_pools(const model::Topology& topology, const failure::Failure& failure, model::PlaceIndex region,
               std::vector<Balancer>& found) {
  for (const model::PoolIndex index : model::pools_of(topology.places[region])) {
    const model::Pool& pool = topology.pools[index];
    if (pool.role != model::Role::loadbalancer || pool.availability == model::Availability::drain) continue;
    if (pool.scaling && !failure.down_pools[index] && !failure.drained_pools[index])
      found.push_back({region, pool.place, index, std::nullopt, ""});
    for (const model::NodeIndex node : model::nodes_of(pool)) {
      const model::Node& balancer = topology.nodes[node];
      if (failure.down[node] || failure.drained[node]) continue;
      found.push_back({region, pool.place, index, node,
                       balancer.public_address.empty() ? balancer.address : balancer.public_address,
                       balancer.second_public});
    }
  }
}

std::optional<model::Coordinates> location_inside(const model::Topology& topology, model::PlaceIndex place) {
  if (topology.places[place].location) return topology.places[place].location;
  for (const model::PlaceIndex child : topology.places[place].children)
    if (const std::optional<model::Coordinates> found = location_inside(topology, child)) return found;
  return std::nullopt;
}

}  // namespace

std::vector<Balancer> find_balancers(const model::Topology& topology, const failure::Failure& failure) {
  std::vector<Balancer> found;
  for (const model::PlaceIndex region : topology.places.indices()) {
    if (topology.places[region].level != model::Level::region) continue;
    add_pools(topology, failure, region, found);
    const auto add_managed = [&](model::PlaceIndex place) {
      const std::string& endpoint = topology.places[place].endpoint;
      if (!endpoint.empty() && !failure::is_lost(topology, failure, place))
        found.push_back({region, place, std::nullopt, std::nullopt, endpoint});
    };
    add_managed(region);
    for (const model::PlaceIndex zone : topology.places[region].children) add_managed(zone);
  }
  return found;
}

bool takes(const model::Topology& topology, const model::FailureDomain& domain, const Balancer& balancer) {
  if (domain.place) return failure::place_inside(topology, balancer.place, *domain.place);
  if (balancer.node) return std::ranges::binary_search(domain.nodes, *balancer.node);
  if (balancer.pool) return std::ranges::find(domain.pools, *balancer.pool) != domain.pools.end();
  return std::ranges::any_of(domain.whole_places, [&](model::PlaceIndex place) {
    return failure::place_inside(topology, balancer.place, place);
  });
}

std::optional<model::Coordinates> location_of(const model::Topology& topology, model::PlaceIndex place) {
  const std::optional<model::Coordinates> inside = location_inside(topology, place);
  return inside ? inside : links::location_of(topology, place);
}

int weight_of(const Entrances& entrances, const std::string& address) {
  const auto found = entrances.weights.find(address);
  return found == entrances.weights.end() ? 1 : found->second;
}

}  // namespace planner::geodns
