#pragma once
// Services that take requests with one replica, which each update stops before it starts the new one.
#include <vector>

#include "planner/rules/updated_stack.hpp"

namespace planner::rules {

/// True if the user has set up updates and has not chosen their order.
bool leaves_update_order_open(const model::Service& service);

/// One hint for each such service that is `wanted`. A service that must not run twice gets none, because no setting
/// helps it. `in` has the services of `stack`, in the same order.
std::vector<text::Finding> hints_on_only_replicas(const UpdatedStack& stack, const FileAndLayout& in,
                                                  bool (*wanted)(const model::Service&));

}  // namespace planner::rules
