// Question: which losses of links and sites leave no side with a majority?
// Model: cut_model.hpp. Each element is a variable of a decision diagram, which finds the minimal sets of a formula.
//
// Idea: a site is cut off from a start if it is lost, or if for each of its links the link is lost or the other end is
// cut off. Begin with "all are cut off", and apply that rule until nothing changes. The side of the start has no
// majority if the managers that are cut off are too many. That must hold for every start. Once a start is done, later
// ones treat it as lost, because a side with it is already covered. They end when no majority is left.
//
// Example: the path a–b–c with one manager each. From a, b is cut off by a–b, and c by a–b or b–c, so the side of a is
// too small if a–b is lost. From b, without a, it is too small if b–c is lost. The only cut is {a–b, b–c}.
//
// Cost: sites² × majority operations on the diagram.
// Source: the fixed point is that of Bellman and Ford, with formulas in place of distances.
#include "planner/analysis/links/all_cuts.hpp"

#include <algorithm>
#include <numeric>
#include <utility>
#include <vector>

#include "planner/analysis/quorum/listing.hpp"
#include "planner/base/graph/minimal_sets.hpp"
#include "planner/base/graph/shortest_paths.hpp"
#include "planner/base/text/index.hpp"

namespace planner::links {
namespace {

using graph::Formula;

/// Returns all sites, with those near `first` before those far from it.
std::vector<int> sites_by_distance(const CutModel& model, int first) {
  graph::Graph joined{static_cast<int>(model.managers.size()), {}};
  for (const CutEdge& edge : model.edges) joined.edges.emplace_back(edge.from, edge.to);
  const std::vector<double> distance =
      graph::shortest_paths(joined, std::vector<double>(joined.edges.size(), 1), first);
  std::vector<int> sites(model.managers.size());
  std::iota(sites.begin(), sites.end(), 0);
  std::ranges::stable_sort(sites, {}, [&](int site) { return distance[at(site)]; });
  return sites;
}

class MajorityFormula {
 public:
  MajorityFormula(const CutModel& model, graph::DecisionDiagram& diagram)
      : model_(model),
        diagram_(diagram),
        sites_(sites_by_distance(model,
                                 static_cast<int>(std::ranges::max_element(model.managers) - model.managers.begin()))),
        site_lost_(model.managers.size(), graph::kNever),
        link_lost_(model.edges_of_link.size(), graph::kNever) {
    // Each site is followed by its links to earlier sites. Neighbours then have close variables, which keeps the
    // diagram small.
    std::vector<bool> is_earlier(sites_.size(), false);
    for (const int site : sites_) {
      site_lost_[at(site)] = lost(model.element_of_site[at(site)]);
      for (const CutArc& arc : arcs_of(model, site))
        if (is_earlier[at(arc.to)]) link_lost_[at(arc.link)] = lost(model.element_of_link[at(arc.link)]);
      is_earlier[at(site)] = true;
    }
  }

  const std::vector<int>& element_of_variable() const { return element_of_variable_; }

  Formula no_side_has_majority() {
    const int all = std::accumulate(model_.managers.begin(), model_.managers.end(), 0);
    int left = all;
    Formula result = graph::kAlways;
    for (const int start : sites_) {
      if (left < model_.majority || diagram_.has_run_out()) break;
      if (model_.managers[at(start)] == 0) continue;
      result = diagram_.both(result, diagram_.at_least(all - model_.majority + 1, managers_cut_off_from(start)));
      site_lost_[at(start)] = graph::kAlways;
      left -= model_.managers[at(start)];
    }
    return result;
  }

 private:
  /// The element −1 cannot be lost.
  Formula lost(int element) {
    if (element < 0) return graph::kNever;
    const auto variable = std::ranges::find(element_of_variable_, element) - element_of_variable_.begin();
    if (variable == std::ssize(element_of_variable_)) element_of_variable_.push_back(element);
    return diagram_.lost(static_cast<int>(variable));
  }

  std::vector<graph::WeightedFormula> managers_cut_off_from(int start) {
    std::vector<Formula> cut_off(sites_.size(), graph::kAlways);
    cut_off[at(start)] = site_lost_[at(start)];
    for (bool changed = true; changed && !diagram_.has_run_out();) {
      changed = false;
      for (const int site : sites_) {
        if (site == start || site_lost_[at(site)] == graph::kAlways) continue;
        Formula no_way = graph::kAlways;
        for (const CutArc& arc : arcs_of(model_, site))
          no_way = diagram_.both(no_way, diagram_.either(link_lost_[at(arc.link)], cut_off[at(arc.to)]));
        const Formula now = diagram_.either(site_lost_[at(site)], no_way);
        if (std::exchange(cut_off[at(site)], now) != now) changed = true;
      }
    }
    std::vector<graph::WeightedFormula> managers;
    for (const int site : sites_)
      if (model_.managers[at(site)] > 0) managers.push_back({cut_off[at(site)], model_.managers[at(site)]});
    return managers;
  }

  const CutModel& model_;
  graph::DecisionDiagram& diagram_;
  std::vector<int> sites_;
  std::vector<Formula> site_lost_, link_lost_;
  std::vector<int> element_of_variable_;
};

}  // namespace

std::optional<FoundCuts> cuts_by_diagram(const CutModel& model, int within, std::int64_t steps) {
  graph::DecisionDiagram diagram(steps);
  MajorityFormula formula(model, diagram);
  const Formula is_cut = formula.no_side_has_majority();
  std::optional<graph::MinimalSets> sets =
      graph::minimal_sets(diagram, is_cut, formula.element_of_variable(), within, quorum::kListedSets);
  if (!sets) return std::nullopt;
  return FoundCuts{.count = sets->count, .listed = std::move(sets->first), .sizes_done = within};
}

}  // namespace planner::links
