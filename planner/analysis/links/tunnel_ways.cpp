// Question: which neighbour region carries the packets from one region to another? WireGuard drops a packet whose
// source it would not answer through the same peer, so both directions must take the same way, also where two are
// equally long.
//
// Idea: no two ways are equally long. Each link gets a length of its own: its round trip, plus a tiny share that
// depends on its number. Shortest ways are then unique, every part of one is the shortest itself, and both ends agree.
//
// Example: a–b 10 ms, b–d 10 ms, a–c 10 ms, c–d 10 ms. Both a and d choose b, or both choose c.
//
// Cost: one search by Dijkstra for each region, over the links.
#include "planner/analysis/links/tunnel_ways.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <limits>
#include <map>

#include "planner/analysis/links/measured_rtts.hpp"
#include "planner/base/graph/shortest_paths.hpp"

namespace planner::links {
namespace {

constexpr double kUnknownMs = 100;  // of a link without a round trip
constexpr double kTinyMs = 1e-3;    // more than all differences between links together

/// 0 to 1, without pattern: sums of a few differ. Source: prng.di.unimi.it/splitmix64.c
double share_of(std::size_t link) {
  std::uint64_t z = (static_cast<std::uint64_t>(link) + 1) * 0x9E3779B97F4A7C15U;
  z = (z ^ (z >> 30U)) * 0xBF58476D1CE4E5B9U;
  z = (z ^ (z >> 27U)) * 0x94D049BB133111EBU;
  return static_cast<double>((z ^ (z >> 31U)) >> 11U) / static_cast<double>(1ULL << 53U);
}

struct Regions {
  std::vector<model::PlaceIndex> places;
  std::vector<bool> edge;
  graph::Graph joined;
  std::vector<double> lengths;
};

/// The places at one end of a link: of a group, all of its regions.
std::vector<model::PlaceIndex> ends_of(const model::Topology& topology, model::PlaceIndex place) {
  if (topology.places[place].level == model::Level::group) return topology.places[place].children;
  return {place};
}

Regions join_regions(const model::Cluster& cluster) {
  const model::Topology& topology = cluster.topology;
  Regions regions;
  std::map<model::PlaceIndex, int> number;
  for (const model::PlaceIndex i : topology.places.indices()) {
    if (topology.places[i].level != model::Level::region) continue;
    number[i] = static_cast<int>(regions.places.size());
    regions.places.push_back(i);
    regions.edge.push_back(topology.places[i].edge);
  }
  const auto join = [&](int a, int b, double ms) {
    if (a == b) return;
    regions.lengths.push_back(ms + kTinyMs * share_of(regions.joined.edges.size()));
    regions.joined.edges.emplace_back(a, b);
  };
  regions.joined.vertices = static_cast<int>(regions.places.size());
  const MeasuredRtts measured(cluster);
  const auto region_of = [&](model::PlaceIndex place) {
    return number.at(*model::ancestor(topology, place, model::Level::region));
  };
  for (const model::Link& link : cluster.links)
    for (const model::PlaceIndex from : ends_of(topology, link.from))
      for (const model::PlaceIndex to : ends_of(topology, link.to)) {
        const double ms = link_rtt(topology, measured, link.rtt_ms, from, to).ms;
        join(region_of(from), region_of(to), std::isfinite(ms) ? ms : kUnknownMs);
      }
  if (!cluster.links.empty()) return regions;
  for (int a = 0; a < regions.joined.vertices; ++a) {
    if (regions.edge[at(a)]) {
      for (const model::PlaceIndex home : topology.places[regions.places[at(a)]].home) join(a, number.at(home), 1);
      continue;
    }
    for (int b = a + 1; b < regions.joined.vertices; ++b)
      if (!regions.edge[at(b)]) join(a, b, 1);
  }
  return regions;
}

}  // namespace

TunnelWays tunnel_ways(const model::Cluster& cluster) {
  const Regions regions = join_regions(cluster);
  std::map<std::pair<int, int>, std::vector<int>> through;  // from and neighbour → the regions behind it
  for (int to = 0; to < regions.joined.vertices; ++to) {
    std::vector<bool> closed = regions.edge;  // an edge is an end, never on the way
    closed[at(to)] = false;
    const std::vector<double> rest = graph::shortest_paths(regions.joined, regions.lengths, to, closed);
    std::vector<double> best(regions.places.size(), std::numeric_limits<double>::infinity());
    std::vector<int> next(regions.places.size(), -1);
    const auto offer = [&](int from, int neighbour, double length) {
      if (from == to || length + rest[at(neighbour)] >= best[at(from)]) return;
      best[at(from)] = length + rest[at(neighbour)];
      next[at(from)] = neighbour;
    };
    for (std::size_t i = 0; i < regions.joined.edges.size(); ++i) {
      const auto [a, b] = regions.joined.edges[i];
      offer(a, b, regions.lengths[i]);
      offer(b, a, regions.lengths[i]);
    }
    for (int from = 0; from < regions.joined.vertices; ++from) {
      if (next[at(from)] < 0) continue;
      if (regions.edge[at(from)] && regions.edge[at(to)] && next[at(from)] != to) continue;
      through[{from, next[at(from)]}].push_back(to);
    }
  }
  TunnelWays result{regions.places, {}};
  for (auto& [pair, to] : through) result.ways.push_back({pair.first, pair.second, std::move(to)});
  return result;
}

std::vector<int> regions_on_way(const TunnelWays& ways, int from, int to) {
  std::vector<int> regions;
  for (int here = from; here != to; here = regions.back()) {
    const auto first = std::ranges::lower_bound(ways.ways, here, {}, &TunnelWay::from);
    const auto last = std::ranges::upper_bound(first, ways.ways.end(), here, {}, &TunnelWay::from);
    const auto step =
        std::find_if(first, last, [&](const TunnelWay& way) { return std::ranges::binary_search(way.to, to); });
    if (step == last) return {};
    regions.push_back(step->through);
  }
  return regions;
}

bool has_tunnels(const model::Cluster& cluster) {
  return cluster.network.wireguard_port &&
         std::ranges::any_of(cluster.topology.nodes, [](const model::Node& node) { return !node.address.empty(); });
}

std::optional<model::NodeIndex> relay_of(const model::Topology& topology, model::PlaceIndex region) {
  for (const model::NodeIndex i : model::nodes_of(topology.places[region]))
    if (!topology.nodes[i].address.empty() && !topology.nodes[i].public_address.empty()) return i;
  return std::nullopt;
}

}  // namespace planner::links
