#pragma once
// Says what a new plan changes: data that is left behind, what survives less, machines and services.
#include <string>

#include "planner/commands/replan/plan_contents.hpp"

namespace planner::replan {

struct DifferenceLook {
  std::string spec;  // The commands in the text name this path.
  int columns = 0;
  bool whole = false;          // Otherwise the text fits on one screen.
  bool chooses_roles = false;  // as in Planned
};

struct PlanDifference {
  /// The text is empty if the plans differ in nothing that it would name.
  std::string text;
  /// These are the first lines of `text` if data is at risk.
  std::string warning;
  /// The folder lacks the files to compare these, such as "the stack shop".
  std::vector<std::string> not_compared = {};
};

PlanDifference plan_difference(const PlanFiles& before, const PlanFiles& after, const DifferenceLook& look);

}  // namespace planner::replan
