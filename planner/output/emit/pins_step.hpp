#pragma once
// Writes the steps of NEXT.md that keep each service with its local data.
#include "planner/output/languages/languages.hpp"
#include "planner/rules/facts.hpp"

namespace planner::emit {

/// Returns an empty text if no service has local data that needs a pin or a check of its node.
Markdown pins_step(const rules::Facts& facts, int number);

/// Returns the step that takes the data away from a running Compose project, or an empty text if there can be none.
Markdown compose_down_step(const rules::Facts& facts, int number);

}  // namespace planner::emit
