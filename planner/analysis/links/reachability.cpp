// Question: after losses and cuts, which places reach each other?
// Model: without links every place reaches every other. With links, sites reach each other along links that are up,
// through sites that are up. The tunnels of wireguard.sh know one way between two regions: it holds while its links and
// relays are up. A cut stops all traffic between two places on every route.
//
// Idea: places on one side of the routing, and on the same side of every cut, form a class. With tunnels, each site
// has classes of its own. Two classes reach each other if their sites do, and no cut separates them.
//
// Example: four managers, one in each of a, b, c, d, no links, majority 3; cut a:b and a:c. a reaches itself and d: 2,
// so it cannot lead. b, c and d reach three each.
//
// Cost: linear in links plus quadratic in classes; there are at most as many classes as zones and racks.
#include "planner/analysis/links/reachability.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>
#include <utility>

namespace planner::links {
namespace {

/// Site by site: whether the tunnels carry packets between them.
std::vector<std::vector<bool>> joined_by_tunnels(const model::Topology& topology, const SiteMap& map,
                                                 const Tunnels& tunnels, const Outage& outage) {
  std::set<std::pair<int, int>> hops;
  for (int link = 0; link < std::ssize(map.routing.links); ++link)
    for (const Join& join : map.routing.links[at(link)].joins)
      if (outage.carries(link, join)) hops.insert(std::minmax(join.from, join.to));
  const std::vector<model::PlaceIndex>& regions = tunnels.ways.regions;
  const auto site = [&](int region) { return map.site_of_place[regions[at(region)]]; };
  const auto holds = [&](int from, int to) {
    const std::vector<int> way = regions_on_way(tunnels.ways, from, to);
    int here = from;
    for (const int next : way) {
      if (!hops.contains(std::minmax({site(here), site(next)}))) return false;
      const std::optional<model::NodeIndex> relay = relay_of(topology, regions[at(next)]);
      if (next != to && (!relay || tunnels.nodes_down[*relay])) return false;
      here = next;
    }
    return !way.empty();
  };
  std::vector joined(map.site_places.size(), std::vector<bool>(map.site_places.size(), true));
  for (int from = 0; from < std::ssize(regions); ++from)
    for (int to = 0; to < std::ssize(regions); ++to)
      if (from != to && site(from) >= 0 && site(to) >= 0) joined[at(site(from))][at(site(to))] = holds(from, to);
  return joined;
}

}  // namespace

bool Reachability::connects(model::PlaceIndex a, model::PlaceIndex b) const {
  return reaches[at(class_of_place[a])][at(class_of_place[b])];
}

int Reachability::sum_reached(std::size_t from, std::span<const int> members) const {
  int sum = 0;
  for (std::size_t to = 0; to < members.size(); ++to) sum += reaches[from][to] ? members[to] : 0;
  return sum;
}

std::vector<int> Reachability::leading_classes(std::span<const int> managers, int majority) const {
  std::vector<int> leading;
  for (std::size_t each = 0; each < managers.size(); ++each)
    if (managers[each] > 0 && sum_reached(each, managers) >= majority) leading.push_back(static_cast<int>(each));
  return leading;
}

std::vector<bool> Reachability::heard_through_managers(std::span<const int> leaders,
                                                       std::span<const int> managers) const {
  std::vector<bool> is_heard(reaches.size(), false);
  for (std::size_t relay = 0; relay < managers.size(); ++relay) {
    if (managers[relay] == 0 || std::ranges::none_of(leaders, [&](int leader) { return reaches[at(leader)][relay]; }))
      continue;
    for (std::size_t each = 0; each < reaches.size(); ++each)
      if (reaches[relay][each]) is_heard[each] = true;
  }
  return is_heard;
}

Reachability reachability(const model::Cluster& cluster, const SiteMap& map, const Tunnels& tunnels,
                          const Outage& outage, std::span<const model::PlaceIndex> places) {
  const bool has_ways = !tunnels.ways.regions.empty();
  std::vector<std::vector<bool>> joined;
  std::vector<int> side_of_site(map.site_places.size(), 0);
  if (has_ways) {
    joined = joined_by_tunnels(cluster.topology, map, tunnels, outage);
    std::iota(side_of_site.begin(), side_of_site.end(), 0);
  } else if (!cluster.links.empty()) {
    side_of_site = Sides(map.routing).find(outage);
  }
  const auto side_of = [&](model::PlaceIndex place) {
    return map.site_of_place[place] < 0 ? 0 : side_of_site[at(map.site_of_place[place])];
  };

  Reachability reached{IndexedVector<model::PlaceIndex, int>(cluster.topology.places.size(), -1), {}};
  std::map<std::pair<int, std::vector<std::int8_t>>, int> classes;
  std::vector<model::PlaceIndex> examples;  // by class
  for (const model::PlaceIndex place : places) {
    const auto [found, is_new] =
        classes.try_emplace({side_of(place), outage.sides_of_cuts(place)}, static_cast<int>(classes.size()));
    if (is_new) examples.push_back(place);
    reached.class_of_place[place] = found->second;
  }
  for (const model::PlaceIndex a : examples) {
    std::vector<bool>& row = reached.reaches.emplace_back();
    for (const model::PlaceIndex b : examples) {
      const bool has_route = has_ways ? joined[at(side_of(a))][at(side_of(b))] : side_of(a) == side_of(b);
      row.push_back(has_route && !outage.cuts_apart(a, b));
    }
  }
  return reached;
}

}  // namespace planner::links
