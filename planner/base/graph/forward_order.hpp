#pragma once
// An order of the vertices in which edges lead forward, as far as cycles allow.
#include <vector>

#include "planner/base/graph/graph.hpp"

namespace planner::graph {

/// All vertices. An edge goes from its first vertex to its second, and leads backward only if it closes a cycle. A
/// cycle is entered from the lowest vertex that reaches it. Linear time, and not recursive.
std::vector<int> forward_order(const Graph& graph);

}  // namespace planner::graph
