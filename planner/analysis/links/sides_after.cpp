// Question: does losing a domain partition the surviving managers?
// Model: routing.hpp. Idea: a domain that contains no complete site, and no zone at which a link ends, leaves the
// routing unchanged. A single site partitions the others only if it is an articulation point. Only the remaining
// domains need a check.
// Example: a, b, c around hub. a, or a zone of b, needs no check; hub is an articulation point and needs one.
// Cost: linear in links for all single sites together, and once more for each domain with several sites. Source:
// Hopcroft and Tarjan, Algorithm 447, 1973, for articulation points.
#include "planner/analysis/links/sides_after.hpp"

#include <algorithm>

#include "planner/analysis/links/sides.hpp"
#include "planner/base/graph/biconnected.hpp"
#include "planner/base/text/index.hpp"

namespace planner::links {
namespace {

struct Shape {
  std::vector<int> parts_of_site;  // count
  std::vector<bool> articulation;  // by site
  std::vector<bool> ends_a_link;   // by part: some link ends at this zone
};

Shape shape_of(const Routing& routing) {
  Shape shape{std::vector<int>(at(routing.sites), 0), std::vector<bool>(at(routing.sites), false),
              std::vector<bool>(routing.site_of_part.size(), false)};
  for (const int site : routing.site_of_part) ++shape.parts_of_site[at(site)];
  for (const int site : graph::single_points(graph_of(routing).graph).articulation) shape.articulation[at(site)] = true;
  for (const RoutingLink& link : routing.links)
    for (const Join& join : link.joins)
      for (const int part : {join.from_part, join.to_part})
        if (part >= 0) shape.ends_a_link[at(part)] = true;
  return shape;
}

/// `parts` is sorted, so the parts of one site are adjacent.
bool may_part(const Shape& shape, const Routing& routing, const std::vector<int>& parts) {
  int whole_sites = 0;
  bool articulation = false;
  for (std::size_t i = 0; i < parts.size();) {
    const int site = routing.site_of_part[at(parts[i])];
    int lost = 0;
    for (; i < parts.size() && routing.site_of_part[at(parts[i])] == site; ++i, ++lost)
      if (shape.ends_a_link[at(parts[i])]) return true;
    if (lost < shape.parts_of_site[at(site)]) continue;
    ++whole_sites;
    articulation = articulation || shape.articulation[at(site)];
  }
  return whole_sites > 1 || articulation;
}

}  // namespace

SidesAfter largest_sides(const model::Cluster& cluster, const SiteMap& map, std::span<const quorum::Domain> domains,
                         std::int64_t steps) {
  const Routing& routing = map.routing;
  const auto managers = static_cast<int>(routing.part_of_manager.size());
  std::int64_t cost = routing.sites + static_cast<std::int64_t>(routing.part_of_manager.size());
  for (const RoutingLink& link : routing.links) cost += static_cast<std::int64_t>(link.joins.size());
  const Shape shape = shape_of(routing);
  Sides sides(routing);
  SidesAfter result;
  RoutingLoss loss{std::vector<bool>(routing.site_of_part.size(), false), {}};
  std::vector<bool> up(routing.part_of_manager.size(), true);
  for (std::size_t i = 0; i < domains.size(); ++i) {
    result.largest.push_back(managers - domains[i].weight());
    const std::vector<int> parts = parts_down(map, cluster.topology, cluster.topology.domains[model::DomainIndex(i)]);
    if (!may_part(shape, routing, parts)) continue;
    steps -= cost;
    result.complete = result.complete && steps >= 0;
    if (steps < 0) continue;
    for (const int part : parts) loss.parts[at(part)] = true;
    for (const int manager : domains[i].managers) up[at(manager)] = false;
    result.largest.back() = sides.heaviest(loss, up);
    for (const int part : parts) loss.parts[at(part)] = false;
    for (const int manager : domains[i].managers) up[at(manager)] = true;
  }
  return result;
}

}  // namespace planner::links
