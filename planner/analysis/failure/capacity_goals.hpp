#pragma once
// Checks the capacity goals after one failure.
#include <string>
#include <vector>

#include "planner/analysis/capacity/capacity.hpp"
#include "planner/analysis/failure/failure.hpp"

namespace planner::failure {

struct CapacityGoalAfter {
  std::string goal;  // "capacity.zone"
  bool met = true;   // the goal does not cover this failure, or all services still fit
  capacity::CapacityAfter after;
};

/// Returns the goals that could be decided. Drained nodes count as lost, because they take no tasks. Cuts are ignored.
std::vector<CapacityGoalAfter> capacity_goals_after(const model::Cluster& cluster, const stackfile::Stack& stack,
                                                    const Failure& failure);

}  // namespace planner::failure
