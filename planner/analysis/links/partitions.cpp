// Question: which single sites and links partition the routing?
// Model: sites are vertices, joins are edges, all zones are up. A link with several joins fails as a whole.
//
// Idea: articulation points and bridges (graph/biconnected.cpp) answer for sites, and for links with one join. For a
// link with several, remove its joins and check whether their ends still reach each other. Most links need no check:
// build a spanning forest that uses such links last; a link that is not in it partitions nothing.
//
// Example: sites a b c d, links a–b, b–c, and one link with the joins a–d and c–d. The sites form a ring, so no site
// and no single join partitions them. But without that link d is alone: it is a bridge.
//
// Cost: linear, plus linear for each link with several joins in the forest. Source: Hopcroft and Tarjan, 1973.
#include "planner/analysis/links/partitions.hpp"

#include <algorithm>
#include <cstddef>

#include "planner/analysis/links/reach.hpp"
#include "planner/analysis/links/tunnel_ways.hpp"
#include "planner/base/graph/biconnected.hpp"
#include "planner/base/text/index.hpp"

namespace planner::links {
namespace {

// Links with several joins, at least one in the spanning forest, in ascending order.
std::vector<int> wide_links_needed(const Routing& routing) {
  graph::Components components(routing.sites);
  std::vector<int> needed;
  for (const bool wide : {false, true})
    for (int link = 0; link < static_cast<int>(routing.links.size()); ++link) {
      const std::vector<Join>& joins = routing.links[at(link)].joins;
      if ((joins.size() > 1) != wide) continue;
      for (const Join& join : joins)
        if (components.add_edge(join.from, join.to) && wide && (needed.empty() || needed.back() != link))
          needed.push_back(link);
    }
  return needed;
}

bool parts(const Routing& routing, Sides& sides_without, Outage& loss, int link) {
  loss.lose_link(link);
  const std::vector<int>& side = sides_without.find(loss);
  loss.lose_link(link, -1);
  return std::ranges::any_of(routing.links[at(link)].joins,
                             [&](const Join& join) { return side[at(join.from)] != side[at(join.to)]; });
}

}  // namespace

SinglePartings single_partings(const Routing& routing, const RoutingNames& names, std::int64_t steps) {
  const RoutingGraph joined = graph_of(routing);
  graph::SinglePoints points = graph::single_points(joined.graph);
  SinglePartings result{std::move(points.articulation), {}, true};
  for (const int edge : points.bridges)
    if (routing.links[at(joined.link_of_edge[at(edge)])].joins.size() == 1)
      result.bridges.push_back(joined.link_of_edge[at(edge)]);
  Sides sides_without(routing);
  Outage loss(routing);
  for (const int link : wide_links_needed(routing)) {
    steps -= static_cast<std::int64_t>(joined.graph.edges.size() + routing.site_of_part.size()) + routing.sites;
    result.bridges_complete = steps >= 0;
    if (!result.bridges_complete) break;
    if (parts(routing, sides_without, loss, link)) result.bridges.push_back(link);
  }
  std::ranges::sort(result.articulation, {}, [&](int site) -> const std::string& { return names.sites[at(site)]; });
  std::ranges::sort(result.bridges);
  std::ranges::stable_sort(
      result.bridges, {}, [&](int link) -> const auto& { return names.links[at(link)]; });
  return result;
}

Partitions find_partitions(const Routing& routing, const RoutingNames& names, const CutLimits& limits) {
  return {single_partings(routing, names, limits.steps), link_cuts(routing, names, limits),
          mixed_cuts(routing, names, limits)};
}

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
