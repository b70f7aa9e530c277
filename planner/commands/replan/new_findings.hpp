// Finds the errors and warnings that a plan has, and that the last plan had not.
#pragma once

#include <string>
#include <vector>

#include "planner/commands/replan/plan_contents.hpp"

namespace planner::replan {

/// Returns a sentence for each of them, the errors first. The list is empty if the last plan has no report that can be
/// read.
std::vector<std::string> new_findings(const PlanFiles& before, const PlanFiles& after);

}  // namespace planner::replan
