// Question: which home serves an edge now, over which way, and at what round-trip time?
// Model: an edge tries its homes in failover order. A home serves while one of its load balancers is up and a way leads
// to it: links that are up, through regions of the Swarm that are up. Edges pass no traffic on. Of several ways to the
// same home the traffic takes the one with the shortest round trip, then the one with fewest links. The tunnels of
// wireguard.sh are an exception: they know one way to each home, and while that is closed the edge asks the next home.
// Idea: Dijkstra's search from the edge. It ends as soon as it reaches the first home that has a load balancer up.
// Links of unknown length are avoided where another way exists.
//
// Example: ams is at home in fra, then in iad; links ams - fra 7 ms, ams - iad 95, fra - iad 90. Without the link
// ams - fra it still uses fra, at 95 + 90 = 185 ms. Without fra it uses iad, at 95 ms.
//
// Cost: links · log regions for one edge. Source: Dijkstra, A note on two problems in connexion with graphs, 1959.
#include "planner/analysis/edges/way_home.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <limits>
#include <queue>
#include <utility>

#include "planner/base/text/index.hpp"

namespace planner::edges {

Wayfinder::Wayfinder(const Network& network)
    : network_(network), length_(network.regions.size()), last_(network.regions.size()) {}

/// Ends when it reaches `until`; −1: reaches all that it can.
void Wayfinder::search(const Outage& outage, const Edge& edge, int until) {
  const int from = edge.region;
  using Open = std::pair<Length, int>;
  std::ranges::fill(length_, std::nullopt);
  std::priority_queue<Open, std::vector<Open>, std::greater<>> open;
  length_[at(from)] = Length{};
  open.emplace(Length{}, from);
  while (!open.empty()) {
    const auto [length, region] = open.top();
    open.pop();
    if (region == until) return;
    if (length > *length_[at(region)]) continue;
    for (const Arc& arc : network_.arcs[at(region)]) {
      const bool known = std::isfinite(arc.ms);
      const Length next{length.unknown + (known ? 0 : 1), length.ms + (known ? arc.ms : 0), length.hops + 1};
      std::optional<Length>& best = length_[at(arc.to)];
      if ((best && *best <= next) || !may_take(network_, edge, region, arc.to) || !outage.works(region, arc)) continue;
      best = next;
      last_[at(arc.to)] = {region, &arc};
      open.emplace(next, arc.to);
    }
  }
}

Way Wayfinder::way_to(int home) const {
  Way way;
  const Length& length = *length_[at(home)];
  way.ms = length.unknown > 0 ? std::numeric_limits<double>::infinity() : length.ms;
  int region = home;
  for (int i = 0; i < length.hops; ++i) {
    way.hops.push_back(last_[at(region)]);
    way.estimated = way.estimated || last_[at(region)].arc->estimated;
    region = last_[at(region)].from;
  }
  std::ranges::reverse(way.hops);
  return way;
}

std::optional<Way> Wayfinder::to_serving_home(const Outage& outage, const Edge& edge) {
  const auto serves = [&](int home) { return outage.serves(home, edge.region); };
  const auto first = std::ranges::find_if(edge.homes, serves);
  if (first == edge.homes.end() || !outage.edge_up(edge.region)) return std::nullopt;
  search(outage, edge, *first);
  for (auto home = first; home != edge.homes.end(); ++home)
    if (length_[at(*home)] && serves(*home)) return way_to(*home);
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
