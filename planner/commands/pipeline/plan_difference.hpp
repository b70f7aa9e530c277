#pragma once
// Says which nodes and services differ between an earlier plan and a new one.
#include <string>
#include <string_view>
#include <vector>

namespace planner::pipeline {

/// Lines for people, such as "nodes: 3 to add, 1 to remove". Compares two texts of the plan's file
/// `name`, so it needs no record of the earlier spec: bootstrap.sh lists the nodes, the variables of the machines their
/// sizes, and stack.yml or compose.yml the services. Empty for other files, and if either text lists nothing. `spec`:
/// for the commands that it names.
std::vector<std::string> plan_difference(std::string_view name, std::string_view before, std::string_view after,
                                         const std::string& spec);

}  // namespace planner::pipeline
