#include "planner/analysis/failure/losses.hpp"

#include "planner/base/text/index.hpp"

namespace planner::failure {
namespace {

model::RoleCounts without(const model::RoleCounts& all, const model::RoleCounts& lost) {
  return {all.manager - lost.manager, all.loadbalancer - lost.loadbalancer, all.worker - lost.worker,
          all.service - lost.service};
}

bool has_endpoint(const model::Topology& topology, model::PlaceIndex place) {
  for (std::optional<model::PlaceIndex> up = place; up;) {
    const model::Place& here = topology.places[*up];
    if (!here.endpoint.empty()) return true;
    up = here.parent;
  }
  return false;
}

/// Load-balancer nodes by region, and in all regions but edges.
struct Balancers {
  IndexedVector<model::PlaceIndex, int> of_region;
  int outside_edges = 0;

  explicit Balancers(const model::Topology& topology) : of_region(topology.places.size(), 0) {
    for (const model::Pool& pool : topology.pools) {
      if (pool.role != model::Role::loadbalancer) continue;
      const model::PlaceIndex region = *model::ancestor(topology, pool.place, model::Level::region);
      of_region[region] += pool.count;
      if (!topology.places[region].edge) outside_edges += pool.count;
    }
  }
  /// An edge's hosts serve that edge alone.
  int that_reach(const model::Topology& topology, model::PlaceIndex zone) const {
    const model::PlaceIndex region = *topology.places[zone].parent;
    return topology.places[region].edge ? of_region[region] : outside_edges;
  }
};

}  // namespace

std::vector<DomainLoss> single_losses(const model::Topology& topology) {
  const model::RoleCounts all = model::count_roles(topology);
  std::vector<DomainLoss> losses;
  losses.reserve(topology.domains.size());
  for (const model::DomainIndex i : topology.domains.indices()) {
    const model::RoleCounts lost = model::count_roles(topology, topology.domains[i]);
    losses.push_back({i, lost, without(all, lost)});
  }
  return losses;
}

std::vector<ZoneEntry> zone_entries(const model::Topology& topology) {
  const Balancers balancers(topology);
  std::vector<ZoneEntry> entries;
  for (const model::FailureDomain& domain : topology.domains) {
    if (!domain.place || topology.places[*domain.place].level != model::Level::zone) continue;
    const model::RoleCounts counts = model::count_roles(topology, domain);
    if (counts.service == 0) continue;
    entries.push_back({*domain.place, counts.loadbalancer, counts.service, has_endpoint(topology, *domain.place),
                       balancers.that_reach(topology, *domain.place) > counts.loadbalancer});
  }
  return entries;
}

}  // namespace planner::failure
