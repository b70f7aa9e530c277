#pragma once
// Finds the minimal sets of links and sites whose loss leaves no side with a majority, in every size.
#include <cstdint>
#include <optional>

#include "planner/analysis/links/cut_model.hpp"

namespace planner::links {

/// Finds the sets of up to `within` elements. The model has at most 64 elements. Returns nullopt if the `steps` of the
/// decision diagram run out.
std::optional<FoundCuts> cuts_by_diagram(const CutModel& model, int within, std::int64_t steps);

}  // namespace planner::links
