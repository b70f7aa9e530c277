#pragma once
// Sorts the vertices of a directed graph topologically, as far as its cycles allow. A Graph has vertices numbered from
// 0, and a list of edges as pairs of these numbers.
#include <vector>

#include "planner/base/graph/graph.hpp"

namespace planner::graph {

/// Returns all vertices in an order in which an edge leads backward only if it closes a cycle. An edge goes from its
/// first vertex to its second. A cycle is entered from the lowest vertex that reaches it. The search takes linear time
/// and does not recurse.
std::vector<int> forward_order(const Graph& graph);

}  // namespace planner::graph
