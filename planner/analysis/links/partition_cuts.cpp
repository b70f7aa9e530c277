// For few elements, a decision diagram finds the sets of every size. The diagram of hundreds of links is too large, so
// a search finds the small sets there, and wherever else the diagram runs out of steps.
#include "planner/analysis/links/partition_cuts.hpp"

#include <algorithm>
#include <cassert>
#include <cstddef>

#include "planner/analysis/links/all_cuts.hpp"
#include "planner/analysis/links/cut_model.hpp"
#include "planner/analysis/links/small_cuts.hpp"
#include "planner/base/text/index.hpp"

namespace planner::links {
namespace {

/// A step of the diagram uses two hash tables, so it counts as this many steps of the search.
constexpr std::int64_t kCostOfDiagramStep = 16;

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

PartitionCuts link_cuts(const Routing& routing, const RoutingNames& names, const CutLimits& limits) {
  return cuts_of(routing, names, limits, false);
}

PartitionCuts mixed_cuts(const Routing& routing, const RoutingNames& names, const CutLimits& limits) {
  return cuts_of(routing, names, limits, true);
}

}  // namespace planner::links
