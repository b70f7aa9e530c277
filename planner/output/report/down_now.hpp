#pragma once
// The very first lines of a report on a running Swarm: what is down, and stays down until somebody acts.
#include <vector>

#include "planner/output/report/story.hpp"
#include "planner/rules/down_together.hpp"
#include "planner/rules/given_up.hpp"

namespace planner::report {

/// The likely cause of nodes that are all down, and its fix.
std::vector<Block> down_together_lines(const rules::DownTogether& down);

/// Each service on which Swarm has given up, with the command that starts it again.
std::vector<Block> given_up_lines(const rules::Facts& facts, std::vector<rules::GivenUp> services);

}  // namespace planner::report
