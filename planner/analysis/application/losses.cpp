// Turns domains, machines and what-if questions into the spots that they take.
#include <algorithm>

#include "planner/analysis/application/part_outcome.hpp"
#include "planner/analysis/application/spots.hpp"

namespace planner::application {

std::string id_of(const Application& application, const model::Topology& topology, const Losable& one) {
  if (one.domain) return topology.domains[*one.domain].id;
  const Spot& spot = application.spots[one.spot];
  return spot.node ? topology.nodes[*spot.node].id : "a machine in " + topology.places[spot.place].id;
}

Loss loss_of(const Application& application, std::span<const Losable> together, Loss before) {
  if (together.size() == 1 && !together.front().domain && before.without_tasks.empty() && before.places.empty()) {
    const SpotRuns one{{together.front().spot, together.front().spot + 1}};  // the question that is asked most
    return with_links(application, {one, one});
  }
  SpotRuns runs;
  std::vector<SpotIndex> machines;
  for (const Losable& one : together) {
    if (!one.domain) {
      machines.push_back(one.spot);
      continue;
    }
    runs = united(runs, application.in_domain[*one.domain]);
    const std::vector<model::PlaceIndex>& places = application.places_of[*one.domain];
    before.places.insert(before.places.end(), places.begin(), places.end());
  }
  std::ranges::sort(machines);
  machines.erase(std::unique(machines.begin(), machines.end()), machines.end());
  SpotRuns single;
  for (const SpotIndex spot : machines) append(single, spot);
  runs = united(runs, single);
  std::ranges::sort(before.places);
  return with_links(application, {united(before.down, runs), united(before.without_tasks, runs), before.places});
}

Loss loss_of(const Application& application, const Losable& one) { return loss_of(application, std::span(&one, 1)); }

Loss loss_of(const Application& application, model::DomainIndex domain) {
  return loss_of(application, Losable{domain});
}

Loss loss_of(const Application& application, model::NodeIndex node) {
  return loss_of(application, Losable{std::nullopt, spot_of(node)});
}

Loss loss_of(const Application& application, const model::Topology& topology,
             const IndexedVector<model::NodeIndex, bool>& nodes, const IndexedVector<model::PoolIndex, bool>& pools,
             std::span<const model::PlaceIndex> places) {
  const std::vector<model::PlaceIndex> whole(places.begin(), places.end());
  SpotRuns runs;
  for (const SpotIndex index : application.spots.indices()) {
    const Spot& spot = application.spots[index];
    const bool lost = spot.node   ? !nodes.empty() && nodes[*spot.node]
                      : spot.pool ? !pools.empty() && pools[*spot.pool]
                                  : model::lies_in(topology, spot.place, whole);
    if (lost) append(runs, index);
  }
  return {runs, runs, whole};
}

}  // namespace planner::application
