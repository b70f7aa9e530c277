#pragma once
// Says whether a service keeps data on the node that runs it.
#include <string>

#include "planner/input/stackfile/stack.hpp"

namespace planner::stackfile {

/// "the volume data", "its image is the database MariaDB"; empty if it holds nothing. A volume that is mounted
/// read-only holds what others write, and a bind mount what the node's owner put there.
std::string data_held(const model::Service& service);

/// A volume that `docker stack deploy` creates on the node where a task starts.
bool is_local(const Stack& stack, const model::Mount& mount);

/// The same without volumes that all nodes reach: what a task leaves behind when it moves to another node.
std::string data_left_behind(const Stack& stack, model::Service service);

}  // namespace planner::stackfile
