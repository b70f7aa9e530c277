// Question: how many ways lead from an edge to its homes that share no link, no region, no zone and no declared domain?
// Model: each loss of a link, region, zone or declared domain breaks some ways. Two ways are separate if no loss breaks
// both. A loss that takes the edge itself does not count, and neither does a group: homes in one jurisdiction are
// often what the law asks for. A home is a place too, so two ways to the same home are not separate.
//
// Idea: take the shortest way, then the shortest that no loss breaks together with it, and so on. Usually that finds as
// many as there can be: no more links of the edge, and no more of its homes, are separate by themselves, or the maximum
// flow with capacity 1 for each link and region is no larger. If it finds fewer, a search tries the simple paths from
// each link of the edge.
//
// Example: ams has links to fra and to par. fra and par are its homes, both at one provider. Two ways share no link and
// no region, but the provider's failure breaks both: the count is 1, and the provider is what they share.
//
// Cost: a few shortest paths and one flow for most edges; the search is exponential at worst, because the problem is
// NP-complete with domains across the tree, so it counts its steps. Sources: Menger, Zur allgemeinen Kurventheorie,
// 1927; Hu, Diverse routing in optical mesh networks, 2003.
#include <algorithm>
#include <iterator>

#include "planner/analysis/edges/way_home.hpp"
#include "planner/base/graph/max_flow.hpp"
#include "planner/base/text/index.hpp"

namespace planner::edges {
namespace {

bool counts(const model::Topology& topology, const Loss& loss) {
  if (!loss.domain) return true;
  const model::FailureDomain& domain = topology.domains[*loss.domain];
  return !domain.place || topology.places[*domain.place].level == model::Level::region ||
         topology.places[*domain.place].level == model::Level::zone;
}

bool disjoint(const std::vector<int>& a, const std::vector<int>& b) {
  for (auto i = a.begin(), j = b.begin(); i != a.end() && j != b.end();) {
    if (*i == *j) return false;
    ++(*i < *j ? i : j);
  }
  return true;
}

/// The largest number of lists of which no two share a number. More than 12 lists: their number.
int most_disjoint(const std::vector<std::vector<int>>& lists) {
  constexpr std::size_t most_tried = 12;
  if (lists.size() > most_tried) return static_cast<int>(lists.size());
  std::vector<std::size_t> taken;
  const auto most = [&](const auto& self, std::size_t first) -> int {
    int best = static_cast<int>(taken.size());
    for (std::size_t i = first; i < lists.size(); ++i) {
      if (!std::ranges::all_of(taken, [&](std::size_t other) { return disjoint(lists[i], lists[other]); })) continue;
      taken.push_back(i);
      best = std::max(best, self(self, i + 1));
      taken.pop_back();
    }
    return best;
  };
  return most(most, 0);
}

/// Links and regions with capacity 1, all else left out: no number of separate ways is larger.
int flow_to_homes(const Network& network, const model::Topology& topology, const Outage& outage, const Edge& edge) {
  const auto in = [](int region) { return 2 * region; };
  const auto out = [](int region) { return 2 * region + 1; };
  const auto regions = static_cast<int>(network.regions.size());
  const int sink = 2 * regions;
  graph::FlowNetwork flow{sink + 1, {}};
  for (int region = 0; region < regions; ++region) {
    if (region != edge.region && topology.places[network.regions[at(region)]].edge) continue;
    flow.edges.push_back({in(region), out(region), 1});
    for (const Arc& arc : network.arcs[at(region)])
      if (may_take(network, edge, region, arc.to)) flow.edges.push_back({out(region), in(arc.to), 1});
  }
  for (const int home : edge.homes)
    if (outage.serves(home, edge.region)) flow.edges.push_back({out(home), sink, 1});
  return static_cast<int>(graph::max_flow(flow, out(edge.region), sink).value);
}

}  // namespace

WayCounter::WayCounter(const Network& network, const model::Topology& topology)
    : network_(network), topology_(topology), outage_(network, topology), finder_(network) {}

/// Of the losses in `near`, those that count and do not spare it, sorted.
template <class Spared>
std::vector<int> WayCounter::losses_of(std::vector<int> near, const Edge& edge, Spared spared) {
  std::erase_if(near, [&](int index) {
    const Loss& loss = network_.losses[at(index)];
    if (!counts(topology_, loss)) return true;
    outage_.lose(loss);
    const bool spares = !outage_.edge_up(edge.region) || spared();
    outage_.restore(loss);
    return spares;
  });
  return near;
}

std::vector<int> WayCounter::losses_breaking(const Edge& edge, const Way& way) {
  return losses_of(losses_near(network_, way), edge, [&] { return holds(outage_, way); });
}

/// No number of separate ways is larger: their first links are separate, and so are their homes.
int WayCounter::most_by_ends(const Edge& edge) {
  std::vector<std::vector<int>> links, homes;
  for (const Arc& arc : network_.arcs[at(edge.region)])
    if (may_take(network_, edge, edge.region, arc.to) && outage_.works(edge.region, arc))
      links.push_back(losses_of(losses_near(network_, Way{{Hop{edge.region, &arc}}, 0, false}), edge,
                                [&] { return outage_.works(edge.region, arc); }));
  for (const int home : edge.homes)
    if (outage_.serves(home, edge.region))
      homes.push_back(losses_of(network_.losses_in[at(home)], edge,
                                [&] { return outage_.region_up(home) && outage_.serves(home, edge.region); }));
  return std::min(most_disjoint(links), most_disjoint(homes));
}

/// Each the shortest that is separate from those before it.
std::vector<Way> WayCounter::one_after_another(const Edge& edge) {
  std::vector<Way> ways;
  std::vector<int> lost;
  while (std::optional<Way> way = finder_.to_serving_home(outage_, edge)) {
    for (const int loss : losses_breaking(edge, *way)) {
      outage_.lose(network_.losses[at(loss)]);
      lost.push_back(loss);
    }
    ways.push_back(std::move(*way));
  }
  for (const int loss : lost) outage_.restore(network_.losses[at(loss)]);
  return ways;
}

/// Tries sets of simple paths, each path from another link of the edge. A path may go on through a home: a loss can
/// take that home's load balancers and leave the region passing traffic.
struct WayCounter::Search {
  WayCounter& counter;
  const Edge& edge;
  std::int64_t steps;
  int most = 0;  // stops there
  int best = 0;
  std::vector<std::vector<int>> broken_by = {};  // of each way chosen so far
  Way path = {};
  std::vector<bool> passed = {};  // by region

  bool done() const { return best >= most || steps <= 0; }
  void choose(std::size_t first) {
    best = std::max(best, static_cast<int>(broken_by.size()));
    const std::vector<Arc>& arcs = counter.network_.arcs[at(edge.region)];
    for (std::size_t i = first; i < arcs.size() && !done(); ++i) {
      if (static_cast<int>(broken_by.size() + arcs.size() - i) <= best) return;
      follow(edge.region, arcs[i], i + 1);
    }
  }
  void follow(int from, const Arc& arc, std::size_t next_first) {
    if (--steps < 0 || passed[at(arc.to)] || !may_take(counter.network_, edge, from, arc.to) ||
        !counter.outage_.works(from, arc))
      return;
    path.hops.push_back({from, &arc});
    passed[at(arc.to)] = true;
    if (std::ranges::find(edge.homes, arc.to) != edge.homes.end() && counter.outage_.serves(arc.to, edge.region))
      accept(next_first);
    for (const Arc& next : counter.network_.arcs[at(arc.to)])
      if (!done()) follow(arc.to, next, next_first);
    passed[at(arc.to)] = false;
    path.hops.pop_back();
  }
  void accept(std::size_t next_first) {
    std::vector<int> broken = counter.losses_breaking(edge, path);
    if (!std::ranges::all_of(broken_by, [&](const std::vector<int>& other) { return disjoint(broken, other); })) return;
    broken_by.push_back(std::move(broken));
    const Way kept = std::exchange(path, {});
    const std::vector<bool> kept_passed = std::exchange(passed, std::vector<bool>(passed.size(), false));
    choose(next_first);
    path = kept;
    passed = kept_passed;
    broken_by.pop_back();
  }
};

std::vector<int> WayCounter::shared_by_all(const Edge& edge, const Way& way) {
  std::vector<int> shared = losses_breaking(edge, way);
  std::erase_if(shared, [&](int index) {
    const Loss& loss = network_.losses[at(index)];
    outage_.lose(loss);
    const bool another = finder_.to_serving_home(outage_, edge).has_value();
    outage_.restore(loss);
    return another;
  });
  const auto place_of = [&](int index) -> std::optional<model::PlaceIndex> {
    const Loss& loss = network_.losses[at(index)];
    return loss.domain ? topology_.domains[*loss.domain].place : std::nullopt;
  };
  const std::vector<int> all = shared;
  std::erase_if(shared, [&](int index) {
    const std::optional<model::PlaceIndex> place = place_of(index);
    return place &&
           std::ranges::any_of(all, [&](int other) { return place_of(other) == topology_.places[*place].parent; });
  });
  return shared;
}

SeparateWays WayCounter::count(const Edge& edge, std::int64_t steps) {
  const std::vector<Way> found = one_after_another(edge);
  SeparateWays ways{static_cast<int>(found.size()), static_cast<int>(found.size()), {}};
  if (found.empty()) return ways;
  int most = most_by_ends(edge);
  if (ways.count < most) most = std::min(most, flow_to_homes(network_, topology_, outage_, edge));
  if (ways.count < most) {
    Search search{*this, edge, steps, most, ways.count};
    search.passed.assign(network_.regions.size(), false);
    search.choose(0);
    ways.count = search.best;
    ways.at_most = search.steps > 0 ? search.best : most;
  }
  if (ways.count == 1) ways.shared = shared_by_all(edge, found.front());
  return ways;
}

}  // namespace planner::edges
