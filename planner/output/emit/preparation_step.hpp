#pragma once
// The step of NEXT.md on what the stack needs of the nodes, and that no script of the plan makes.
#include "planner/output/languages/languages.hpp"
#include "planner/rules/facts.hpp"

namespace planner::emit {

/// Empty if the stack needs nothing, and its verdict has no condition.
Markdown preparation_step(const rules::Facts& facts, int number);

}  // namespace planner::emit
