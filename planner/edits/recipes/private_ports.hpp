#pragma once
// Handles a port such as 127.0.0.1:5432:5432 when a recipe replaces a store. Docker ignores the address, and opens the
// port on every node. The plan of a compose file leaves such a port out, so the recipe must lack it too: the steps that
// move the data deploy the recipe as it is written.
#include <string>

#include "planner/base/model/stack_source.hpp"
#include "planner/edits/recipes/old_service.hpp"

namespace planner::recipes {

/// Returns a warning about the ports on a loopback address, or an empty string if there are none. If the plan converts
/// `stack`, it also takes them from `old`. `stack` is null if it is not known how the files are deployed.
std::string settle_private_ports(OldService& old, const model::StackSource* stack);

}  // namespace planner::recipes
