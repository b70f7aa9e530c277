#include "planner/analysis/links/nearest_regions.hpp"

#include <algorithm>
#include <limits>
#include <tuple>

#include "planner/analysis/links/round_trips.hpp"
#include "planner/analysis/links/site_map.hpp"

namespace planner::links {
namespace {

constexpr double kUnknownDistance = std::numeric_limits<double>::infinity();

/// The zone that each site is measured from: its first.
std::vector<int> first_parts(const Routing& routing) {
  std::vector<int> first(at(routing.sites), -1);
  for (int part = static_cast<int>(routing.site_of_part.size()) - 1; part >= 0; --part)
    first[at(routing.site_of_part[at(part)])] = part;
  return first;
}

/// The round trip to the nearest zone of each site.
std::vector<double> distances(const Routing& routing, const std::vector<double>& ms_to_part) {
  std::vector<double> ms(at(routing.sites), kUnknownDistance);
  for (std::size_t part = 0; part < ms_to_part.size(); ++part) {
    double& nearest = ms[at(routing.site_of_part[part])];
    nearest = std::min(nearest, ms_to_part[part]);
  }
  return ms;
}

}  // namespace

IndexedVector<model::PlaceIndex, std::vector<model::PlaceIndex>> nearest_regions(
    const model::Cluster& cluster, const IndexedVector<model::PlaceIndex, bool>& wanted, std::size_t most) {
  const SiteMap map = map_sites(cluster, {});
  const std::vector<int> first = first_parts(map.routing);
  RoundTrips trips;
  if (knows_round_trips(cluster))
    trips = round_trips(cluster, map, first, std::vector<bool>(map.part_places.size(), false));
  IndexedVector<model::PlaceIndex, std::vector<model::PlaceIndex>> result;
  result.assign(cluster.topology.places.size(), {});
  for (std::size_t site = 0; site < map.site_places.size(); ++site) {
    const model::PlaceIndex region = map.site_places[site];
    if (!wanted[region]) continue;
    const std::vector<double> ms =
        distances(map.routing, trips.ms.empty() ? std::vector<double>{} : trips.ms[at(first[site])]);
    const auto group = cluster.topology.places[region].parent;
    const auto rank = [&](model::PlaceIndex other) {
      return std::tuple(ms[at(map.site_of_place[other])], cluster.topology.places[other].parent != group, other);
    };
    std::vector<model::PlaceIndex>& near = result[region];
    for (const model::PlaceIndex other : map.site_places)
      if (other != region && wanted[other]) near.push_back(other);
    const auto end = near.begin() + static_cast<std::ptrdiff_t>(std::min(most, near.size()));
    std::partial_sort(near.begin(), end, near.end(), [&](auto a, auto b) { return rank(a) < rank(b); });
    near.erase(end, near.end());
  }
  return result;
}

}  // namespace planner::links
