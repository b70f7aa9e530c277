#pragma once
// This file summarises which nodes and services differ between an earlier plan and a new one. A plan is the set of
// files that `swarmplan plan` generates from a spec, the TOML file that describes a Swarm.
#include <string>
#include <string_view>
#include <vector>

namespace planner::pipeline {

/// Compares the old and the new text of the generated file `name`, so no record of the earlier spec is needed. Returns
/// lines for the user, such as "nodes: 3 to add, 1 to remove". bootstrap.sh lists the nodes, machines.auto.tfvars.json
/// their sizes, and stack.yml or compose.yml the services. The result is empty for other files, and if either text
/// lists nothing. `spec` is the path of the spec, for the commands that the lines suggest.
std::vector<std::string> plan_difference(std::string_view name, std::string_view before, std::string_view after,
                                         const std::string& spec);

}  // namespace planner::pipeline
