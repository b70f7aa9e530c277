#pragma once
// Compares the predicted and the observed tasks of a drill.
#include <string>
#include <vector>

#include "planner/commands/drills/rehearsal.hpp"

namespace planner::drills {

/// Adds one sentence per difference. Compares only services with a prediction.
void compare_services(const RehearsalPlan& plan, const Drill& drill, const DrillSeen& seen,
                      std::vector<std::string>& wrong);

/// "2 2 2", "1-2 0 3".
std::string spans_text(const std::vector<TaskSpan>& spans);
std::string counts_text(const std::vector<int>& counts);

}  // namespace planner::drills
