#include "planner/commands/drills/zone_distances.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "planner/analysis/links/measured_rtts.hpp"
#include "planner/analysis/links/round_trips.hpp"

namespace planner::drills {
namespace {

std::size_t zone_of(const RehearsalPlan& plan, EngineIndex engine) {
  const std::string& zone = plan.engines[engine].zone;
  return static_cast<std::size_t>(std::ranges::find(plan.zones, zone) - plan.zones.begin());
}

ZoneWay way_along(const model::Cluster& cluster, const std::vector<links::Hop>& hops) {
  ZoneWay way;
  for (const links::Hop& hop : hops) {
    const model::LinkQuality& link = cluster.links[hop.link].quality;
    way.quality.loss += (1 - way.quality.loss) * link.loss;
    way.quality.jitter_ms += link.jitter_ms;
    if (link.mbit == 0 || (way.quality.mbit > 0 && way.quality.mbit <= link.mbit)) continue;
    way.quality.mbit = link.mbit;
    way.narrowest = 2 * static_cast<int>(hop.link) + (hop.forward ? 0 : 1);
  }
  return way;
}

std::vector<std::vector<ZoneWay>> ways_between(const model::Cluster& cluster, const links::SiteMap& map,
                                               const std::vector<int>& parts) {
  std::vector<std::vector<ZoneWay>> ways(parts.size());
  for (const int to : parts) {
    const std::vector<std::vector<links::Hop>> hops = links::ways_to(cluster, map, to);
    for (std::size_t from = 0; from < parts.size(); ++from)
      ways[from].push_back(way_along(cluster, hops[at(parts[from])]));
  }
  return ways;
}

}  // namespace

std::optional<ZoneDistances> distances_between(const model::Cluster& cluster, const std::vector<std::string>& zones) {
  if (!links::knows_round_trips(cluster)) return std::nullopt;
  const links::SiteMap map = links::map_sites(cluster, model::managers_of(cluster.topology));
  std::vector<int> parts;  // of each zone
  for (const std::string& zone : zones)
    parts.push_back(static_cast<int>(std::ranges::find(map.part_places, zone,
                                                       [&](model::PlaceIndex place) -> const std::string& {
                                                         return cluster.topology.places[place].id;
                                                       }) -
                                     map.part_places.begin()));
  const links::RoundTrips trips =
      links::round_trips(cluster, map, parts, std::vector<bool>(map.part_places.size(), false));
  ZoneDistances distances{{}, trips.estimated};
  for (const int from : parts) {
    std::vector<double>& row = distances.ms.emplace_back();
    for (const int to : parts) row.push_back(trips.ms[static_cast<std::size_t>(from)][static_cast<std::size_t>(to)]);
  }
  const links::MeasuredRtts cells(cluster);
  bool from_cells = false, others = false;
  for (const int from : parts)
    for (const int to : parts)
      if (const double ms = trips.ms[at(from)][at(to)]; ms > 0 && std::isfinite(ms))
        (cells.between(map.part_places[at(from)], map.part_places[at(to)]) ? from_cells : others) = true;
  if (from_cells) distances.sources.emplace_back("latency");
  if (others && !cluster.links.empty()) distances.sources.emplace_back("links");
  if (others && trips.estimated) distances.sources.emplace_back("coordinates");
  if (links::has_link_quality(cluster)) distances.ways = ways_between(cluster, map, parts);
  return distances;
}

bool kept_up(const SwitchSeen& seen) {
  constexpr double kInTime = 1;  // ms
  return seen.late_ms <= kInTime && seen.lost == 0;
}

std::optional<double> quickest_change_ms(const RehearsalPlan& plan, EngineIndex leader, EngineIndex asked) {
  if (!plan.distances) return std::nullopt;
  const std::vector<double>& from_leader = plan.distances->ms[zone_of(plan, leader)];
  std::vector<double> managers;
  for (const EngineIndex engine : plan.engines.indices())
    if (plan.engines[engine].role == model::Role::manager) managers.push_back(from_leader[zone_of(plan, engine)]);
  std::ranges::sort(managers);
  const double ms = managers[managers.size() / 2] + (asked == leader ? 0 : from_leader[zone_of(plan, asked)]);
  return std::isfinite(ms) ? std::optional<double>(ms) : std::nullopt;
}

}  // namespace planner::drills
