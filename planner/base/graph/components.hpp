#pragma once
// Connected components.
#include <vector>

#include "planner/base/graph/graph.hpp"

namespace planner::graph {

/// The component of each vertex. Components are numbered from 0 by their lowest vertex. Linear time.
std::vector<int> components(const Graph& graph);

}  // namespace planner::graph
