#include "planner/analysis/application/outside_parts.hpp"

#include <algorithm>

#include "planner/analysis/application/spots.hpp"
#include "planner/analysis/quorum/quorum.hpp"

namespace planner::application {

Part new_part(std::string id, Kind kind) {
  Part part;
  part.id = std::move(id);
  part.kind = kind;
  return part;
}

Part unchecked(Part part, Gap gap, std::string why) {
  part.gap = gap;
  part.required = gap != Gap::absent;
  part.not_checked = std::move(why);
  return part;
}

void add_fixed(const Application& application, std::vector<SpotIndex> spots, Part& part) {
  part.members += static_cast<int>(spots.size());
  std::erase_if(spots, [&](SpotIndex spot) { return application.spots[spot].down; });
  if (spots.empty()) return;
  std::ranges::sort(spots);
  const int count = static_cast<int>(spots.size());
  part.up += count;
  part.groups.push_back({{}, count, std::move(spots), {}});
}

Part swarm_part(const model::Cluster& cluster, const Application& application) {
  Part part = new_part("swarm", Kind::swarm);
  std::vector<SpotIndex> spots;
  for (const model::NodeIndex manager : model::managers_of(cluster.topology)) spots.push_back(spot_of(manager));
  if (spots.empty() && cluster.live)
    return unchecked(std::move(part), Gap::unknown, "the input does not show the managers");
  if (spots.empty()) return unchecked(std::move(part), Gap::idle, "it has no manager");
  add_fixed(application, std::move(spots), part);
  part.needs = quorum::majority_of(part.members);
  return part;
}

Part hosts_part(const model::Topology& topology, const Application& application) {
  Part part = new_part("service hosts", Kind::service);
  part.tie = Tie::no_swarm;
  part.stands_for_all = true;
  std::vector<SpotIndex> spots;
  for (const SpotIndex index : application.spots.indices())
    if (const Spot& spot = application.spots[index]; spot.pool && spot.machine && !topology.places[spot.place].edge &&
                                                     topology.pools[*spot.pool].role == model::Role::service)
      spots.push_back(index);
  if (spots.empty()) return unchecked(std::move(part), Gap::unknown, "the layout may have no service host");
  add_fixed(application, std::move(spots), part);
  return part;
}

Part unread_part() {
  Part part = new_part("services", Kind::service);
  part.stands_for_all = true;
  return unchecked(std::move(part), Gap::unknown, "their compose files have errors");
}

/// An edge only passes requests on to the load balancers of a home, so it is no entry by itself.
Part entry_part(const model::Cluster& cluster, Application& application) {
  const model::Topology& topology = cluster.topology;
  Part part = new_part("entry", Kind::entry);
  std::vector<SpotIndex> spots;
  bool may_grow = false;
  for (const SpotIndex index : application.spots.indices()) {
    const Spot& spot = application.spots[index];
    if (!spot.pool || topology.places[spot.place].edge) continue;
    const model::Pool& pool = topology.pools[*spot.pool];
    if (pool.role != model::Role::loadbalancer || pool.availability == model::Availability::drain) continue;
    may_grow = may_grow || !spot.machine;
    if (spot.machine) spots.push_back(index);
  }
  for (const model::PlaceIndex place : topology.places.indices())
    if (!topology.places[place].endpoint.empty() && !topology.places[place].edge)
      spots.push_back(add_spot(place, false, application));
  if (spots.empty() && may_grow)
    return unchecked(std::move(part), Gap::unknown, "the autoscaled pools of load balancers may have no machine");
  if (spots.empty())
    return unchecked(
        std::move(part), Gap::absent,
        cluster.live ? "no node has the label role=loadbalancer" : "the spec has no load balancer and no endpoint");
  add_fixed(application, std::move(spots), part);
  if (!cluster.dns && part.members > 1) part.note = "something sends clients to a load balancer that is left";
  return part;
}

}  // namespace planner::application
