// Runs the rules on the whole Swarm, and joins their findings with those on its stacks. This is the last stage of
// assess.hpp.
#pragma once

#include <vector>

#include "planner/commands/pipeline/check_stacks.hpp"

namespace planner::pipeline {

/// Returns the findings of the rules that compare the compose files of each stack with what the plan makes of them.
std::vector<text::Finding> findings_on_conversion(const std::vector<SingleStack>& stacks);

/// Adds the findings on the whole Swarm and `on_conversion` to `found`, which is the result of check_stacks.
void add_findings(const rules::Facts& facts, std::vector<text::Finding> on_conversion, StackFindings& found);

/// Removes the findings on stacks that Cluster::only_stack does not use.
void keep_to_one_stack(const rules::Facts& facts, std::vector<text::Finding>& findings);

}  // namespace planner::pipeline
