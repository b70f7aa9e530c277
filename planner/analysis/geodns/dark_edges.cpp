#include "planner/analysis/geodns/dark_edges.hpp"

#include <algorithm>

#include "planner/analysis/edges/edges_after.hpp"
#include "planner/analysis/geodns/dns_zone.hpp"

namespace planner::geodns {

bool check_reaches_home(const model::Cluster& cluster) {
  const PortCheck check = port_check(cluster);
  return !check.path.empty() && std::ranges::none_of(cluster.services, [&](const model::Service& service) {
    return service.edge && std::ranges::any_of(service.ports, [&](const model::PortMapping& port) {
             return port.published == check.port && !port.has_variable();
           });
  });
}

Entrances entrances_after(const model::Cluster& cluster, const failure::Failure& failure) {
  Entrances entrances = find_entrances(cluster.topology, failure);
  if (!cluster.dns || !check_reaches_home(cluster)) return entrances;
  for (const edges::EdgeAfter& edge : edges::edges_after(cluster, failure))
    if (edge.before && !edge.served.way)
      std::erase_if(entrances.regions, [&](const Entrance& each) { return each.region == edge.served.edge; });
  return entrances;
}

}  // namespace planner::geodns
