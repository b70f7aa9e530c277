#pragma once
// Ranks losses by their effect on the tasks.
#include <cstdint>
#include <vector>

#include "planner/analysis/capacity/capacity_model.hpp"

namespace planner::capacity {

/// Returns the number of tasks without a node, or for a resource the missing share. 0 if unknown, −1 if all tasks fit.
double gravity(const Fit& fit);

/// The same, but ignores services without any remaining node; −1 if there are no others. `left` is by kind of node.
double crowding(const CapacityModel& model, const Fit& fit, const std::vector<std::int64_t>& left);

}  // namespace planner::capacity
