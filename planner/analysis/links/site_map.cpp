#include "planner/analysis/links/site_map.hpp"

#include <algorithm>

namespace planner::links {
namespace {

/// The regions at one end of a link, without edges.
std::vector<int> sites_of_end(const SiteMap& map, const model::Topology& topology, model::PlaceIndex place) {
  if (map.site_of_place[place] >= 0) return {map.site_of_place[place]};
  std::vector<int> sites;
  for (const model::PlaceIndex child : topology.places[place].children)
    if (map.site_of_place[child] >= 0) sites.push_back(map.site_of_place[child]);
  return sites;
}

RoutingLink routing_link(const SiteMap& map, const model::Topology& topology, const model::Link& link) {
  RoutingLink result{{}, link.p.value_or(0)};
  const int from_part = map.part_of_place[link.from];
  const int to_part = map.part_of_place[link.to];
  for (const int from : sites_of_end(map, topology, link.from))
    for (const int to : sites_of_end(map, topology, link.to))
      if (from != to) result.joins.push_back({from, to, from_part, to_part});
  return result;
}

/// True if some node is in the place itself, not in a place inside it.
bool holds_nodes(const model::Topology& topology, model::PlaceIndex place) {
  const IndexRange<model::PoolIndex> pools = model::pools_of(topology.places[place]);
  return !pools.empty() && topology.pools[pools.front()].place == place;
}

}  // namespace

SiteMap map_sites(const model::Cluster& cluster, std::span<const model::NodeIndex> managers) {
  const model::Topology& topology = cluster.topology;
  SiteMap map;
  map.site_of_place.assign(topology.places.size(), -1);
  map.part_of_place.assign(topology.places.size(), -1);
  for (const model::PlaceIndex i : topology.places.indices()) {  // depth-first order: outer places come first
    const model::Place& place = topology.places[i];
    if (place.edge || place.level == model::Level::group) continue;
    if (place.level == model::Level::region || !place.parent) {  // a running Swarm may have zones without a region
      map.site_of_place[i] = map.routing.sites++;
      map.site_places.push_back(i);
    } else {
      map.site_of_place[i] = map.site_of_place[*place.parent];
    }
    if (place.level == model::Level::rack && place.parent && map.part_of_place[*place.parent] >= 0) {
      map.part_of_place[i] = map.part_of_place[*place.parent];
      continue;
    }
    if (place.level == model::Level::region && !holds_nodes(topology, i)) continue;
    map.part_of_place[i] = static_cast<int>(map.part_places.size());
    map.part_places.push_back(i);
    map.routing.site_of_part.push_back(map.site_of_place[i]);
  }
  for (const model::NodeIndex manager : managers)
    map.routing.part_of_manager.push_back(map.part_of_place[model::place_of(topology, manager)]);
  for (std::size_t i = 0; i < cluster.links.size(); ++i) {
    RoutingLink link = routing_link(map, topology, cluster.links[i]);
    if (link.joins.empty()) continue;
    map.routing.links.push_back(std::move(link));
    map.link_of.push_back(i);
  }
  return map;
}

std::vector<int> parts_inside(const SiteMap& map, const model::Topology& topology, model::PlaceIndex place) {
  std::vector<int> parts;
  if (topology.places[place].level == model::Level::rack) return parts;
  // The places below another one are contiguous and follow it.
  for (model::PlaceIndex i = place; topology.places.has(i); ++i) {
    const model::Place& here = topology.places[i];
    if (i > place && (!here.parent || *here.parent < place)) break;
    if (here.level == model::Level::zone && map.part_of_place[i] >= 0) parts.push_back(map.part_of_place[i]);
  }
  return parts;
}

std::vector<int> parts_down(const SiteMap& map, const model::Topology& topology, const model::FailureDomain& domain) {
  if (domain.place) return parts_inside(map, topology, *domain.place);
  std::vector<int> parts;
  for (const model::PlaceIndex place : domain.whole_places)
    for (const int part : parts_inside(map, topology, place)) parts.push_back(part);
  std::ranges::sort(parts);
  parts.erase(std::unique(parts.begin(), parts.end()), parts.end());
  return parts;
}

}  // namespace planner::links
