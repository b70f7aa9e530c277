#pragma once
// Words the parts of NEXT.md that deploy the stacks.
#include "planner/output/languages/languages.hpp"
#include "planner/output/report/story/report.hpp"

namespace planner::emit {

/// Returns the step that deploys the stacks. `variables` stand before its command.
Markdown stacks_step(const report::Report& report, int number, const Shell& variables);

Markdown running_swarm_section(const report::Report& report);

}  // namespace planner::emit
