// Says what can be known of the fit of tasks if the input shows no labels of the nodes, or no nodes at all.
#pragma once

#include <span>

#include "planner/input/stackfile/stack.hpp"

namespace planner::capacity {

/// Returns the stack with the fewest tasks that it may have. A global service that asks for a label may have only one.
stackfile::Stack with_fewest_tasks(const stackfile::Stack& stack);

/// Returns false if enough nodes would take all tasks. More nodes help neither a global service nor one for a single
/// host.
bool may_fit_nowhere(std::span<const model::Service> services);

}  // namespace planner::capacity
