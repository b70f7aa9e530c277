#pragma once
// A stack with a known capacity: the spec's own, or a stack file given with the spec.
#include "planner/analysis/capacity/capacity.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::rules {

struct JudgedStack {
  const stackfile::Stack& stack;
  const capacity::Capacity& capacity;
  const model::Cluster& layout;
  bool of_spec = true;  // findings belong to the spec; else to the stack file
};

}  // namespace planner::rules
