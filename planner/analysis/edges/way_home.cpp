// Question: which home serves an edge now, over which way, and at what round-trip time?
// Model: an edge tries its homes in failover order. A home serves while one of its load balancers is up and a way leads
// to it: links that are up, through regions of the Swarm that are up. Edges pass no traffic on. Of several ways to the
// same home the traffic takes the one with the shortest round trip, then the one with fewest links. The tunnels of
// wireguard.sh are an exception: they know one way to each home, and while that is closed the edge asks the next home.
// Idea: one search from the edge (graph/way_search.cpp). It ends as soon as it reaches the first home that has a load
// balancer up. Links of unknown length are avoided where another way exists.
//
// Example: ams is at home in fra, then in iad; links ams - fra 7 ms, ams - iad 95, fra - iad 90. Without the link
// ams - fra it still uses fra, at 95 + 90 = 185 ms. Without fra it uses iad, at 95 ms.
//
// Cost: links · log regions for one edge.
#include "planner/analysis/edges/way_home.hpp"

#include <algorithm>
#include <cmath>

#include "planner/base/text/index.hpp"

namespace planner::edges {
namespace {

std::vector<Hop> hops_of(const Network& network) {
  std::vector<Hop> hops;
  for (int region = 0; region < std::ssize(network.arcs); ++region)
    for (const Arc& arc : network.arcs[at(region)]) hops.push_back({region, &arc});
  return hops;
}

graph::WaySearch search_along(const std::vector<Hop>& hops, const Network& network) {
  graph::Graph arcs{static_cast<int>(network.regions.size()), {}};
  std::vector<double> lengths;
  for (const Hop& hop : hops) {
    arcs.edges.emplace_back(hop.from, hop.arc->to);
    lengths.push_back(hop.arc->ms);
  }
  return {arcs, lengths};
}

Way way_along(const std::vector<int>& arcs, const std::vector<Hop>& hops) {
  Way way;
  for (const int arc : arcs) {
    const Hop& hop = way.hops.emplace_back(hops[at(arc)]);
    way.ms += hop.arc->ms;
    way.estimated = way.estimated || hop.arc->estimated;
  }
  return way;
}

}  // namespace

Wayfinder::Wayfinder(const Network& network)
    : network_(network), hops_(hops_of(network)), search_(search_along(hops_, network)) {}

std::optional<Way> Wayfinder::to_serving_home(const Outage& outage, const Edge& edge) {
  const auto serves = [&](int home) { return outage.serves(home, edge.region); };
  const auto first = std::ranges::find_if(edge.homes, serves);
  if (first == edge.homes.end() || !outage.edge_up(edge.region)) return std::nullopt;
  search_.run(edge.region, *first, [&](int arc) {
    const Hop& hop = hops_[at(arc)];
    return outage.works(hop.from, *hop.arc) && may_take(network_, edge, hop.from, hop.arc->to);
  });
  for (auto home = first; home != edge.homes.end(); ++home)
    if (const auto arcs = search_.way_to(*home); arcs && serves(*home)) return way_along(*arcs, hops_);
  return std::nullopt;
}

std::optional<Way> Wayfinder::to_home(const Outage& outage, const Edge& edge, int home) {
  return to_serving_home(outage, {edge.region, {home}, edge.tunnels});
}

std::optional<WayHome> way_home(const Network& network, const std::optional<Way>& way) {
  if (!way) return std::nullopt;
  WayHome result{network.regions[at(way->home())], {}, {}, way->estimated};
  for (std::size_t i = 1; i < way->hops.size(); ++i) result.through.push_back(network.regions[at(way->hops[i].from)]);
  if (std::isfinite(way->ms)) result.rtt_ms = way->ms;
  return result;
}

std::vector<int> losses_near(const Network& network, const Way& way) {
  std::vector<int> near = network.losses_in[at(way.edge())];
  for (const Hop& hop : way.hops) {
    const std::vector<int>& losses = network.losses_in[at(hop.arc->to)];
    near.insert(near.end(), losses.begin(), losses.end());
    if (hop.arc->link >= 0) near.push_back(network.first_link_loss + hop.arc->link);
  }
  std::ranges::sort(near);
  near.erase(std::unique(near.begin(), near.end()), near.end());
  return near;
}

bool holds(const Outage& outage, const Way& way) {
  return outage.edge_up(way.edge()) && outage.serves(way.home(), way.edge()) &&
         std::ranges::all_of(way.hops, [&](const Hop& hop) { return outage.works(hop.from, *hop.arc); });
}

}  // namespace planner::edges
