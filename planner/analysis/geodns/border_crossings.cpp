#include "planner/analysis/geodns/border_crossings.hpp"

#include <algorithm>
#include <set>

#include "planner/analysis/geodns/balancers.hpp"

namespace planner::geodns {
namespace {

std::vector<model::DomainIndex> regions_first(const model::Topology& topology) {
  std::vector<model::DomainIndex> domains;
  for (const model::DomainIndex domain : topology.domains.indices()) domains.push_back(domain);
  std::ranges::stable_sort(domains, {}, [&](model::DomainIndex domain) {
    const std::string& level = topology.domains[domain].level;
    return level == model::name_of(model::Level::region) ? 0 : level == model::name_of(model::Level::group) ? 2 : 1;
  });
  return domains;
}

}  // namespace

std::vector<BorderCrossing> border_crossings(const model::Cluster& cluster, const DecisionTable& table) {
  if (!cluster.residency) return {};
  const model::Topology& topology = cluster.topology;
  const auto region_of = [&](const Choice& choice) { return table.entrances.regions[choice.entrance].region; };
  const auto is_inside = [&](model::PlaceIndex region) {
    const std::vector<model::PlaceIndex>& homes = topology.places[region].home;
    return model::lies_in(topology, homes.empty() ? region : homes.front(), cluster.residency->places);
  };
  std::vector<const Row*> inside;
  for (const Row& row : table.rows)
    if (!row.order.choices.empty() && is_inside(region_of(row.order.choices.front()))) inside.push_back(&row);
  const std::vector<Balancer> balancers = find_balancers(topology, failure::read_failure(topology, {}).failure);
  std::vector<BorderCrossing> crossings;
  for (const model::DomainIndex lost : regions_first(topology)) {
    IndexedVector<model::PlaceIndex, bool> up(topology.places.size(), false);
    for (const Balancer& balancer : balancers)
      if (!takes(topology, topology.domains[lost], balancer)) up[balancer.region] = true;
    std::vector<std::string> countries;
    std::set<model::PlaceIndex> regions;
    std::erase_if(inside, [&](const Row* row) {
      const auto next =
          std::ranges::find_if(row->order.choices, [&](const Choice& choice) -> bool { return up[region_of(choice)]; });
      if (next == row->order.choices.end() || is_inside(region_of(*next))) return false;
      countries.emplace_back(row->country);
      regions.insert(region_of(*next));
      return true;
    });
    if (!countries.empty()) crossings.push_back({lost, std::move(countries), {regions.begin(), regions.end()}});
  }
  return crossings;
}

}  // namespace planner::geodns
