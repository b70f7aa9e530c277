// Question: which losses cut a site off from another, and which leave its side without a majority?
//
// Idea: a site is cut off from a start if it is lost, or if each of its hops is closed or leads to a site that is cut
// off. Begin with "all are cut off", and apply that rule until nothing changes. The side of the start lacks a majority
// if the managers that are cut off are too many. Once a start is done, later ones treat it as lost, because a side
// with it is already covered. They end when no majority is left.
//
// Example: the path a–b–c with one manager each. From a, b is cut off by a–b, and c by a–b or b–c, so the side of a is
// too small if a–b is lost. From b, without a, it is too small if b–c is lost.
//
// Cost: sites² × majority operations on the diagram.
// Source: the fixed point is that of Bellman and Ford, with formulas in place of distances.
#include "planner/analysis/links/side_formulas.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/graph/shortest_paths.hpp"
#include "planner/base/text/index.hpp"

namespace planner::links {
namespace {

std::vector<graph::Formula> cut_off_from(graph::DecisionDiagram& diagram, const FallibleSites& sites, int start) {
  std::vector<graph::Formula> cut_off(sites.order.size(), graph::kAlways);
  cut_off[at(start)] = sites.is_lost[at(start)];
  for (bool changed = true; changed && !diagram.has_run_out();) {
    changed = false;
    for (const int site : sites.order) {
      if (site == start || sites.is_lost[at(site)] == graph::kAlways) continue;
      graph::Formula no_way = graph::kAlways;
      for (const FallibleHop& hop : sites.hops[at(site)])
        no_way = diagram.both(no_way, diagram.either(hop.is_closed, cut_off[at(hop.to)]));
      const graph::Formula now = diagram.either(sites.is_lost[at(site)], no_way);
      if (std::exchange(cut_off[at(site)], now) != now) changed = true;
    }
  }
  return cut_off;
}

}  // namespace

FallibleSites::FallibleSites(const graph::Graph& joined, std::vector<int> managers_by_site)
    : managers(std::move(managers_by_site)),
      order(managers.size()),
      is_lost(managers.size(), graph::kNever),
      hops(managers.size()) {
  const auto first = static_cast<int>(std::ranges::max_element(managers) - managers.begin());
  const std::vector<double> distance =
      graph::shortest_paths(joined, std::vector<double>(joined.edges.size(), 1), first);
  std::iota(order.begin(), order.end(), 0);
  std::ranges::stable_sort(order, {}, [&](int site) { return distance[at(site)]; });
}

void FallibleSites::add_hop(int a, int b, graph::Formula is_closed) {
  hops[at(a)].push_back({b, is_closed});
  hops[at(b)].push_back({a, is_closed});
}

std::vector<SideFormulas> side_formulas(graph::DecisionDiagram& diagram, FallibleSites sites) {
  const int all = std::accumulate(sites.managers.begin(), sites.managers.end(), 0);
  const int majority = quorum::majority_of(all);
  int left = all;
  std::vector<SideFormulas> sides;
  for (const int start : sites.order) {
    if (left < majority || diagram.has_run_out()) break;
    if (sites.managers[at(start)] == 0) continue;
    std::vector<graph::Formula> is_cut_off = cut_off_from(diagram, sites, start);
    std::vector<graph::WeightedFormula> managers;
    for (const int site : sites.order)
      if (sites.managers[at(site)] > 0) managers.push_back({is_cut_off[at(site)], sites.managers[at(site)]});
    sides.push_back({diagram.at_least(all - majority + 1, managers), std::move(is_cut_off)});
    sites.is_lost[at(start)] = graph::kAlways;
    left -= sites.managers[at(start)];
  }
  return sides;
}

}  // namespace planner::links
