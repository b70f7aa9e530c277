#pragma once
// Finds all minimal sets of at most 24 elements with a table of all subsets.
#include <cstdint>
#include <optional>

#include "planner/analysis/links/cut_model.hpp"

namespace planner::links {

/// Finds sets of up to `within` elements. Subtracts its cost from the steps; returns nullopt if they run out.
std::optional<FoundCuts> cuts_by_table(const CutModel& model, int within, std::int64_t& steps);

}  // namespace planner::links
