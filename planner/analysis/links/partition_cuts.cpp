// The cuts are the minimal sets of the formula "every side lacks a majority" (side_formulas.cpp). The diagram of
// hundreds of links is too large, so a search finds the small sets there, and wherever else it runs out of steps.
#include "planner/analysis/links/partition_cuts.hpp"

#include <algorithm>
#include <cassert>
#include <cstddef>

#include "planner/analysis/links/cut_model.hpp"
#include "planner/analysis/links/side_formulas.hpp"
#include "planner/analysis/links/small_cuts.hpp"
#include "planner/analysis/quorum/listing.hpp"
#include "planner/base/graph/minimal_sets.hpp"
#include "planner/base/text/index.hpp"

namespace planner::links {
namespace {

/// A step of the diagram uses two hash tables, so it counts as this many steps of the search.
constexpr std::int64_t kCostOfDiagramStep = 16;

/// Gives each element a variable, and lists the elements by variable in `elements`.
FallibleSites fallible_sites(const CutModel& model, graph::DecisionDiagram& diagram, std::vector<int>& elements) {
  const auto lost = [&](int element) {
    if (element < 0) return graph::kNever;
    const auto variable = std::ranges::find(elements, element) - elements.begin();
    if (variable == std::ssize(elements)) elements.push_back(element);
    return diagram.lost(static_cast<int>(variable));
  };
  const std::size_t count = model.managers.size();
  graph::Graph joined{static_cast<int>(count), {}};
  for (const CutEdge& edge : model.edges) joined.edges.emplace_back(edge.from, edge.to);
  FallibleSites sites(joined, model.managers);
  std::vector<bool> is_earlier(count, false);
  for (const int site : sites.order) {
    sites.is_lost[at(site)] = lost(model.element_of_site[at(site)]);
    for (const CutArc& arc : arcs_of(model, site))
      if (is_earlier[at(arc.to)]) sites.add_hop(site, arc.to, lost(model.element_of_link[at(arc.link)]));
    is_earlier[at(site)] = true;
  }
  return sites;
}

FoundCuts find_cuts(const CutModel& model, std::optional<int> within, std::int64_t steps) {
  if (model.elements.empty()) return {};
  const int elements = static_cast<int>(model.elements.size());
  const int most = std::min(within.value_or(elements), elements);
  if (elements <= kAllSizesElements)
    if (auto found = cuts_by_diagram(model, most, steps / kCostOfDiagramStep)) return std::move(*found);
  FoundCuts found = cuts_by_search(model, std::min(most, kCutSize), steps);
  found.complete = found.complete && most <= kCutSize;
  return found;
}

PartitionCuts reported(const FoundCuts& found, const CutModel& model) {
  PartitionCuts cuts;
  if (!found.listed.empty()) cuts.smallest = static_cast<int>(found.listed.front().size());
  cuts.count = {std::to_string(found.count), found.complete};
  cuts.truncated = !found.complete || found.count > found.listed.size();
  cuts.sizes_done = found.sizes_done;
  for (const std::vector<int>& set : found.listed) {
    cuts.sets.emplace_back();
    for (const int element : set) cuts.sets.back().push_back(model.elements[at(element)]);
  }
  return cuts;
}

PartitionCuts cuts_of(const Routing& routing, const RoutingNames& names, const CutLimits& limits, bool sites_fail) {
  assert(names.links.size() == routing.links.size());
  assert(names.sites.size() == at(routing.sites));
  const auto declared = routing.links.size() + (sites_fail ? at(routing.sites) : 0);
  std::optional<int> within = limits.within;
  if (declared > kAllSizesElements) within = std::min(within.value_or(kCutSize), kCutSize);
  const CutModel model = cut_model(routing, names, sites_fail);
  PartitionCuts cuts = model.held ? reported(find_cuts(model, within, limits.steps), model)
                                  : PartitionCuts{0, {"1", true}, {{}}, false, {}, 0};
  cuts.within = within;
  return cuts;
}

}  // namespace

std::optional<FoundCuts> cuts_by_diagram(const CutModel& model, int within, std::int64_t steps) {
  graph::DecisionDiagram diagram(steps);
  std::vector<int> elements;
  graph::Formula is_cut = graph::kAlways;
  for (const SideFormulas& side : side_formulas(diagram, fallible_sites(model, diagram, elements)))
    is_cut = diagram.both(is_cut, side.lacks_majority);
  std::optional<graph::MinimalSets> sets = graph::minimal_sets(diagram, is_cut, elements, within, quorum::kListedSets);
  if (!sets) return std::nullopt;
  return FoundCuts{.count = sets->count, .listed = std::move(sets->first), .sizes_done = within};
}

PartitionCuts link_cuts(const Routing& routing, const RoutingNames& names, const CutLimits& limits) {
  return cuts_of(routing, names, limits, false);
}

PartitionCuts mixed_cuts(const Routing& routing, const RoutingNames& names, const CutLimits& limits) {
  return cuts_of(routing, names, limits, true);
}

}  // namespace planner::links
