#pragma once
// Splits a group of equal tasks over the branches of the spread tree and assigns them to nodes.
#include <vector>

#include "planner/analysis/placement/spread_tree.hpp"

namespace planner::placement {

struct GroupPlaced {
  std::vector<TaskIndex> placed;  // tasks that got a node
  std::vector<TaskIndex> rest;    // those that did not
  std::string why;                // why `rest` was not placed; empty if the engine has no explanation
  bool hung = false;              // an engine before 28.3 would loop here for ever
};

/// Tasks of one service and version.
GroupPlaced place_group(State& state, ServiceIndex service, std::vector<TaskIndex> tasks);

}  // namespace planner::placement
