#pragma once
// Judges a user's stack file on a layout.
#include <optional>
#include <vector>

#include "planner/analysis/capacity/capacity.hpp"
#include "planner/analysis/capacity/stack_room.hpp"

namespace planner::capacity {

struct StackOnLayout {
  std::vector<StackRoom> rooms;      // by service of the file
  stackfile::Stack stack;            // the services as the scheduler considers them; in the same order
  std::optional<Capacity> capacity;  // nullopt if the layout is too large to judge
};

/// Assumes that no other stack runs on the layout. `cluster` must be centralized and have nodes.
StackOnLayout judge_stack(const model::Cluster& cluster, const stackfile::StackFile& file);

}  // namespace planner::capacity
