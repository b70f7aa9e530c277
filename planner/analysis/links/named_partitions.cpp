#include "planner/analysis/links/named_partitions.hpp"

#include "planner/analysis/links/tunnel_ways.hpp"

namespace planner::links {

std::optional<NamedPartitions> name_partitions(const model::Cluster& cluster, const SiteMap& map,
                                               std::optional<int> within) {
  if (cluster.links.empty() || has_tunnels(cluster)) return std::nullopt;
  const auto id = [&](model::PlaceIndex place) { return cluster.topology.places[place].id; };
  NamedPartitions named;
  for (const model::PlaceIndex site : map.site_places) named.sites.push_back(id(site));
  for (const std::size_t link : map.link_of) {
    named.links.push_back({id(cluster.links[link].from), id(cluster.links[link].to)});
    named.link_where.push_back(cluster.links[link].where);
  }
  named.found = find_partitions(map.routing, {named.sites, named.links}, {.within = within});
  return named;
}

}  // namespace planner::links
