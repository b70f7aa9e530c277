#pragma once
// What a running Swarm leaves free for a stack that is about to be deployed. Swarm moves no task to make room.
#include <set>
#include <string>

#include "planner/input/live/swarm.hpp"

namespace planner::live {

/// A stack file does not have the name of its stack. Returns the running stack that has most of these services; empty
/// if no stack has any, or if several stacks of a list of tasks have as many.
std::string stack_with(const Swarm& dump, const std::set<std::string>& services);

/// Takes from each node what its tasks have reserved, except the tasks of the services that the deploy replaces.
/// `replaced` has their names in the Swarm: "shop_web".
Swarm with_free_resources(Swarm dump, const std::set<std::string>& replaced);

}  // namespace planner::live
