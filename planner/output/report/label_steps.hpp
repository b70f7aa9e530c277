#pragma once
// The commands that set the node labels which a verdict depends on, and which the input does not show.
#include <string>
#include <vector>

#include "planner/rules/facts.hpp"

namespace planner::report {

/// Empty if no required service asks for such a label. Without a layout, the nodes are called NODE_1, NODE_2 and so on.
std::vector<std::string> label_commands(const rules::Facts& facts);

}  // namespace planner::report
