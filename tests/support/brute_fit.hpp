#pragma once
// Does it fit? Tries every node for every task.
#include "planner/analysis/capacity/fit.hpp"

namespace planner::test {

bool fits_by_trying(const capacity::FitQuestion& question);

/// Returns whether a witness is valid: no node is overloaded, no task is missing or on a forbidden node.
bool is_placement(const capacity::FitQuestion& question, const std::vector<capacity::Packed>& witness);

}  // namespace planner::test
