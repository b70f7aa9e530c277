// Question: after losses and cuts, which managers still reach a majority?
// Model: without links every place reaches every other. With links, sites reach each other along links that are up,
// through sites that are up. A cut stops all traffic between two places on every route, and removes the links between
// them. The tunnels of wireguard.sh know one way between two regions: it holds while its links and relays are up. A
// manager can lead if it reaches a majority of all managers, itself included; the others need not reach each other. A
// side is a set of connected places.
//
// Idea: places in the same routing component and on the same side of every cut form
// a class. Two classes reach each other if they are in one component and no cut separates them.
//
// Example: four managers, one in each of a, b, c, d, no links, majority 3; cut a:b and a:c. a reaches itself and d: 2,
// so it cannot lead. b, c and d reach three each. The result is one side with four managers, three of which can lead.
//
// Cost: linear in nodes plus quadratic in classes; there are at most as many classes as zones and racks.
// Source: Ongaro and Ousterhout, 2014, 5.2.
#include "planner/analysis/failure/reach.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/links/sides.hpp"
#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/graph/biconnected.hpp"
#include "planner/base/text/index.hpp"

namespace planner::failure {
namespace {

/// Identifies the class of a zone or rack.
struct ClassKey {
  int component = 0;                   // with tunnels: the site
  std::vector<signed char> cut_sides;  // 1: in the first place, −1: in the second, 0: in neither

  friend auto operator<=>(const ClassKey&, const ClassKey&) = default;
};

bool cuts_apart(const model::Topology& topology, const Cut& cut, model::PlaceIndex a, model::PlaceIndex b) {
  return (place_inside(topology, a, cut.from) && place_inside(topology, b, cut.to)) ||
         (place_inside(topology, a, cut.to) && place_inside(topology, b, cut.from));
}

/// Returns the routing without the joins that a cut stops.
links::Routing cut_routing(const model::Cluster& cluster, const links::SiteMap& map, const std::vector<Cut>& cuts) {
  links::Routing routing = map.routing;
  const auto end_of = [&](int site, int part) {
    return part < 0 ? map.site_places[at(site)] : map.part_places[at(part)];
  };
  for (links::RoutingLink& link : routing.links)
    std::erase_if(link.joins, [&](const links::Join& join) {
      return std::ranges::any_of(cuts, [&](const Cut& cut) {
        return cuts_apart(cluster.topology, cut, end_of(join.from, join.from_part), end_of(join.to, join.to_part));
      });
    });
  return routing;
}

/// Returns the component of each site, −1 if it is down. Without links there is one component.
std::vector<int> components_after(const model::Cluster& cluster, const links::SiteMap& map, const Failure& failure) {
  const std::vector<bool> down = parts_down(map, cluster.topology, failure);
  if (cluster.links.empty()) return std::vector<int>(map.site_places.size(), 0);
  const links::Routing routing = cut_routing(cluster, map, failure.cuts);
  return links::sides(routing, {down, {}});
}

/// Site by site: whether the tunnels carry packets between them. Empty if `ways` is.
std::vector<std::vector<bool>> joined_by_tunnels(const model::Cluster& cluster, const links::SiteMap& map,
                                                 const links::TunnelWays& ways, const Failure& failure) {
  std::vector<std::vector<bool>> joined;
  if (ways.regions.empty()) return joined;
  const std::vector<bool> down = parts_down(map, cluster.topology, failure);
  const auto up = [&](int part) { return part < 0 || !down[at(part)]; };
  std::set<std::pair<int, int>> hops;
  for (const links::RoutingLink& link : cut_routing(cluster, map, failure.cuts).links)
    for (const links::Join& join : link.joins)
      if (up(join.from_part) && up(join.to_part)) hops.insert({{join.from, join.to}, {join.to, join.from}});
  const auto site = [&](int region) { return map.site_of_place[ways.regions[at(region)]]; };
  const auto holds = [&](int from, int to) {
    const std::vector<int> regions = links::regions_on_way(ways, from, to);
    int here = from;
    for (const int next : regions) {
      if (!hops.contains({site(here), site(next)})) return false;
      const std::optional<model::NodeIndex> relay = links::relay_of(cluster.topology, ways.regions[at(next)]);
      if (next != to && (!relay || failure.down[*relay])) return false;
      here = next;
    }
    return !regions.empty();
  };
  joined.assign(map.site_places.size(), std::vector<bool>(map.site_places.size(), true));
  const auto regions = static_cast<int>(ways.regions.size());
  for (int from = 0; from < regions; ++from)
    for (int to = 0; to < regions; ++to)
      if (from != to && site(from) >= 0 && site(to) >= 0) joined[at(site(from))][at(site(to))] = holds(from, to);
  return joined;
}

struct Class {
  ClassKey class_key;
  model::RoleCounts nodes;
  std::vector<model::PlaceIndex> places;
};

void add(model::RoleCounts& to, const model::RoleCounts& from) {
  to.manager += from.manager;
  to.loadbalancer += from.loadbalancer;
  to.worker += from.worker;
  to.service += from.service;
}

int up_in_pool(const model::Topology& topology, const Failure& failure, model::PoolIndex index) {
  const model::Pool& pool = topology.pools[index];
  if (pool.scaling) return failure.down_pools[index] ? 0 : pool.count;
  int up = 0;
  for (const model::NodeIndex node : model::nodes_of(pool)) up += failure.down[node] ? 0 : 1;
  return up;
}

struct Classes {
  std::vector<Class> all;
  IndexedVector<model::PlaceIndex, int> of_place;  // −1 if no node is up
  std::vector<std::vector<bool>> joined;           // joined_by_tunnels

  bool reaches(const Class& from, const Class& to) const {
    const ClassKey &a = from.class_key, &b = to.class_key;
    if (joined.empty() ? a.component != b.component : !joined[at(a.component)][at(b.component)]) return false;
    for (std::size_t cut = 0; cut < a.cut_sides.size(); ++cut)
      if (a.cut_sides[cut] * b.cut_sides[cut] < 0) return false;
    return true;
  }
};

Classes classify(const model::Cluster& cluster, const links::SiteMap& map, const links::TunnelWays& tunnels,
                 const Failure& failure, std::span<const model::PlaceIndex> also = {}) {
  const model::Topology& topology = cluster.topology;
  const std::vector<int> components = components_after(cluster, map, failure);
  Classes classes{{},
                  IndexedVector<model::PlaceIndex, int>(topology.places.size(), -1),
                  joined_by_tunnels(cluster, map, tunnels, failure)};
  std::map<ClassKey, int> known;
  const auto class_of = [&](model::PlaceIndex place) {
    const int site = map.site_of_place[place];
    ClassKey class_key{site < 0 ? 0 : classes.joined.empty() ? components[at(site)] : site, {}};
    for (const Cut& cut : failure.cuts)
      class_key.cut_sides.push_back(
          static_cast<signed char>(place_inside(topology, place, cut.from) - place_inside(topology, place, cut.to)));
    const auto [found, fresh] = known.emplace(class_key, static_cast<int>(classes.all.size()));
    if (fresh) classes.all.push_back({class_key, {}, {}});
    return classes.of_place[place] = found->second;
  };
  for (const model::PoolIndex i : topology.pools.indices()) {
    const model::Pool& pool = topology.pools[i];
    const int up = up_in_pool(topology, failure, i);
    if (!pool.in_swarm || up == 0) continue;
    Class& own = classes.all[at(class_of(pool.place))];
    model::add(own.nodes, pool.role, up);
    if (own.places.empty() || own.places.back() != pool.place) own.places.push_back(pool.place);
  }
  for (const model::PlaceIndex place : also)
    if (cluster.links.empty() || map.site_of_place[place] >= 0) class_of(place);
  return classes;
}

std::vector<Side> sides_of(const Classes& reached) {
  const std::vector<Class>& classes = reached.all;
  graph::Graph reaching{static_cast<int>(classes.size()), {}};
  for (int a = 0; a < reaching.vertices; ++a)
    for (int b = a + 1; b < reaching.vertices; ++b)
      if (reached.reaches(classes[at(a)], classes[at(b)])) reaching.edges.emplace_back(a, b);
  const std::vector<int> side = graph::components(reaching);
  std::map<int, Side> sides;
  for (std::size_t i = 0; i < classes.size(); ++i) {
    Side& own = sides[side[i]];
    add(own.nodes, classes[i].nodes);
    own.places.insert(own.places.end(), classes[i].places.begin(), classes[i].places.end());
  }
  std::vector<Side> result;
  for (auto& [number, own] : sides) {
    std::ranges::sort(own.places);
    result.push_back(std::move(own));
  }
  std::ranges::sort(result, [](const Side& a, const Side& b) {
    return a.nodes.manager != b.nodes.manager ? a.nodes.manager > b.nodes.manager : a.places < b.places;
  });
  return result;
}

}  // namespace

std::vector<bool> parts_down(const links::SiteMap& map, const model::Topology& topology, const Failure& failure) {
  std::vector<bool> down(map.part_places.size(), false);
  for (const model::PlaceIndex place : failure.places)
    for (const int part : links::parts_inside(map, topology, place)) down[at(part)] = true;
  return down;
}

links::TunnelWays tunnels_along_links(const model::Cluster& cluster) {
  return cluster.links.empty() || !links::has_tunnels(cluster) ? links::TunnelWays() : links::tunnel_ways(cluster);
}

Reachability reachability(const model::Cluster& cluster, const links::SiteMap& map, const Failure& failure) {
  return reachability(cluster, map, tunnels_along_links(cluster), failure, {});
}

Reachability reachability(const model::Cluster& cluster, const links::SiteMap& map, const links::TunnelWays& tunnels,
                          const Failure& failure, std::span<const model::PlaceIndex> also) {
  const Classes classes = classify(cluster, map, tunnels, failure, also);
  Reachability reached{classes.of_place, {}};
  for (const Class& from : classes.all) {
    std::vector<bool>& row = reached.reaches.emplace_back();
    for (const Class& to : classes.all) row.push_back(classes.reaches(from, to));
  }
  return reached;
}

Reach reach_after(const model::Cluster& cluster, const links::SiteMap& map, std::span<const model::NodeIndex> managers,
                  const Failure& failure) {
  const Classes classes = classify(cluster, map, tunnels_along_links(cluster), failure);
  Reach reach{sides_of(classes), std::vector<bool>(managers.size(), false), 0};
  std::vector<int> reached(classes.all.size(), 0);
  for (std::size_t i = 0; i < classes.all.size(); ++i)
    for (const Class& other : classes.all)
      if (classes.reaches(classes.all[i], other)) reached[i] += other.nodes.manager;
  const int majority = quorum::majority_of(static_cast<int>(managers.size()));
  for (std::size_t i = 0; i < managers.size(); ++i) {
    if (failure.down[managers[i]]) continue;
    ++reach.managers_up;
    reach.may_lead[i] = reached[at(classes.of_place[model::place_of(cluster.topology, managers[i])])] >= majority;
  }
  return reach;
}

}  // namespace planner::failure
