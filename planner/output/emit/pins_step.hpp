#pragma once
// Writes the step of NEXT.md that keeps each service with its local data.
#include "planner/output/languages/languages.hpp"
#include "planner/rules/facts.hpp"

namespace planner::emit {

/// Returns an empty text if no service has local data that needs a pin or a check of its node.
Markdown pins_step(const rules::Facts& facts, int number);

}  // namespace planner::emit
