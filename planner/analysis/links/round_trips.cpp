// Question: what is the round-trip time between two zones?
// Model: a figure in [latency] is an end-to-end measurement, so it applies whatever the route. If several apply, the
// one for the closest places wins. Without one, traffic takes the shortest path along the links, by their rtt_ms; a
// link without rtt_ms counts with the estimate between its ends. If the spec has no links, every place reaches every
// other, and the estimate between the two zones applies. A place without coordinates inherits them.
//
// Example: fra and ams are linked at 7 ms, ams and lon at 9. fra to lon takes 16 ms, even if both have coordinates.
// With [latency] "fra" = { "lon" = 14 } it takes 14.
//
// Cost: Dijkstra from every site with a requested zone, and up to nine cells for each pair of zones.
#include "planner/analysis/links/round_trips.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <tuple>

#include "planner/analysis/links/measured_rtts.hpp"
#include "planner/analysis/links/reach.hpp"
#include "planner/analysis/links/site_map.hpp"
#include "planner/base/graph/shortest_paths.hpp"
#include "planner/base/text/index.hpp"

namespace planner::links {
namespace {

constexpr double kUnknown = std::numeric_limits<double>::infinity();

struct WeightedLinks {
  graph::Graph graph;
  std::vector<double> weights;
  bool estimated = false;  // some are estimated
};

WeightedLinks weigh(const model::Cluster& cluster, const SiteMap& map, const MeasuredRtts& measured,
                    const std::vector<bool>& down_parts) {
  const auto is_down = [&](int part) { return part >= 0 && down_parts[at(part)]; };
  const auto end_of = [&](int site, int part) {
    return part < 0 ? map.site_places[at(site)] : map.part_places[at(part)];
  };
  WeightedLinks result{{map.routing.sites, {}}, {}};
  for (std::size_t i = 0; i < map.routing.links.size(); ++i) {
    const model::Link& link = cluster.links[map.link_of[i]];
    for (const Join& join : map.routing.links[i].joins) {
      if (is_down(join.from_part) || is_down(join.to_part)) continue;
      const model::PlaceIndex from = end_of(join.from, join.from_part), to = end_of(join.to, join.to_part);
      std::optional<double> ms = link.rtt_ms;
      if (!ms) ms = measured.between(from, to);
      result.graph.edges.emplace_back(join.from, join.to);
      result.weights.push_back(ms ? *ms : estimated_rtt_ms(cluster.topology, from, to));
      result.estimated = result.estimated || (!ms && result.weights.back() < kUnknown);
    }
  }
  return result;
}

struct Finder {
  const model::Cluster& cluster;
  const SiteMap& map;
  MeasuredRtts measured;
  WeightedLinks links;
  std::vector<int> side;                                                     // by site, −1 where it is down
  std::map<std::pair<model::PlaceIndex, model::PlaceIndex>, double> inside;  // links between zones of one region

  Finder(const model::Cluster& all, const SiteMap& site_map, const std::vector<bool>& down_parts)
      : cluster(all),
        map(site_map),
        measured(all),
        links(weigh(all, site_map, measured, down_parts)),
        side(Sides(site_map.routing).find(Outage(site_map.routing, down_parts))),
        inside{} {
    for (const model::Link& link : all.links)
      if (link.rtt_ms && map.site_of_place[link.from] == map.site_of_place[link.to])
        inside.emplace(std::minmax(link.from, link.to), *link.rtt_ms);
  }
  /// Round trip between two zones of one region.
  double within(model::PlaceIndex a, model::PlaceIndex b, bool& estimated) const {
    const auto found = inside.find(std::minmax(a, b));
    if (found != inside.end()) return found->second;
    const double guess = estimated_rtt_ms(cluster.topology, a, b);
    if (guess == kUnknown || guess == 0) return 0;
    estimated = true;
    return guess;
  }
  double between(int part, int other, const std::vector<double>& along_links, bool& estimated) const {
    const model::PlaceIndex a = map.part_places[at(part)], b = map.part_places[at(other)];
    const int home = map.routing.site_of_part[at(part)], site = map.routing.site_of_part[at(other)];
    const bool linked = !cluster.links.empty();
    if (linked && side[at(home)] != side[at(site)]) return kUnknown;
    if (const std::optional<double> cell = measured.between(a, b)) return *cell;
    if (site == home) return within(a, b, estimated);
    if (linked) {
      // Does not track which paths use an estimated link.
      estimated = estimated || links.estimated;
      return along_links[at(site)];
    }
    const double guess = estimated_rtt_ms(cluster.topology, a, b);
    estimated = estimated || guess < kUnknown;
    return guess;
  }
};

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

RoundTrips round_trips(const model::Cluster& cluster, const SiteMap& map, const std::vector<int>& from,
                       const std::vector<bool>& down_parts) {
  const Finder finder(cluster, map, down_parts);
  std::vector<bool> closed;
  for (const int side : finder.side) closed.push_back(side < 0);
  RoundTrips result;
  result.ms.resize(map.part_places.size());
  std::vector<int> sites;
  for (const int part : from) sites.push_back(map.routing.site_of_part[at(part)]);
  std::ranges::sort(sites);
  sites.erase(std::unique(sites.begin(), sites.end()), sites.end());
  std::vector<std::vector<double>> along_links(sites.size());
  if (!cluster.links.empty())
    along_links = graph::shortest_paths_from(finder.links.graph, finder.links.weights, sites, closed);
  for (const int part : from) {
    const auto site = std::ranges::lower_bound(sites, map.routing.site_of_part[at(part)]) - sites.begin();
    std::vector<double>& row = result.ms[at(part)];
    for (int other = 0; other < static_cast<int>(map.part_places.size()); ++other)
      row.push_back(other == part
                        ? 0
                        : finder.between(part, other, along_links[static_cast<std::size_t>(site)], result.estimated));
  }
  return result;
}

std::vector<std::vector<Hop>> ways_to(const model::Cluster& cluster, const SiteMap& map, int to) {
  constexpr double hop_ms = 1e-6, last_choice_ms = 1e7;  // every hop must come nearer
  WeightedLinks links = weigh(cluster, map, MeasuredRtts(cluster), std::vector<bool>(map.part_places.size(), false));
  for (double& weight : links.weights) weight = std::min(weight, last_choice_ms) + hop_ms;
  const int goal = map.routing.site_of_part[at(to)];
  const std::vector<double> left = graph::shortest_paths(links.graph, links.weights, goal);
  const std::vector<int> link_of_edge = graph_of(map.routing).link_of_edge;
  std::map<int, std::pair<Hop, int>> next;  // by site
  for (std::size_t i = 0; i < links.weights.size(); ++i) {
    const auto [a, b] = links.graph.edges[i];
    const bool forward = left[at(b)] < left[at(a)];
    const int far = forward ? a : b, near = forward ? b : a;
    if (left[at(near)] < left[at(far)] && left[at(near)] + links.weights[i] <= left[at(far)])
      next.try_emplace(far, Hop{map.link_of[at(link_of_edge[i])], forward}, near);
  }
  std::vector<std::vector<Hop>> ways(map.part_places.size());
  for (std::size_t part = 0; part < ways.size(); ++part)
    for (auto hop = next.find(map.routing.site_of_part[part]); hop != next.end(); hop = next.find(hop->second.second))
      ways[part].push_back(hop->second.first);
  for (std::size_t i = 0; i < cluster.links.size(); ++i) {  // between zones of one region
    const int a = map.part_of_place[cluster.links[i].from], b = map.part_of_place[cluster.links[i].to];
    const int other = a == b ? -1 : a == to ? b : b == to ? a : -1;
    if (other >= 0 && map.routing.site_of_part[at(other)] == goal && ways[at(other)].empty())
      ways[at(other)] = {{i, b == to}};
  }
  return ways;
}

bool has_link_quality(const model::Cluster& cluster) {
  return std::ranges::any_of(cluster.links,
                             [](const model::Link& link) { return link.quality != model::LinkQuality{}; });
}

bool knows_round_trips(const model::Cluster& cluster) {
  return !cluster.measured_rtts.empty() ||
         std::ranges::any_of(cluster.links, [](const model::Link& link) { return link.rtt_ms.has_value(); }) ||
         std::ranges::any_of(cluster.topology.places,
                             [](const model::Place& place) { return place.location.has_value(); });
}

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
