#pragma once
// Counts the minimal sets of a monotone formula, and lists the first ones. A set of variables is minimal if its loss
// makes the formula true, and no member can be left out.
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "planner/base/graph/decision_diagram.hpp"

namespace planner::graph {

/// A set of variables is listed as one word.
constexpr int kMostVariables = 64;

struct MinimalSets {
  /// No minimal set contains another, so 64 variables have fewer than 2^61 of them.
  std::uint64_t count = 0;
  /// Each set has the ranks of its variables, in ascending order. Small sets come first, and then low ranks.
  std::vector<std::vector<int>> first;
};

/// `rank_of_variable` gives each variable a different position from 0 to 63, such as that of its name in the alphabet.
/// Only sets of up to `within` variables count, and at most `listed` are listed. Returns nullopt if the steps of the
/// diagram have run out, or do so here.
std::optional<MinimalSets> minimal_sets(const DecisionDiagram& diagram, Formula formula,
                                        std::span<const int> rank_of_variable, int within, std::size_t listed);

}  // namespace planner::graph
