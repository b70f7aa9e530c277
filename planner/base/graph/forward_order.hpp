#pragma once
// Sorts the vertices of a directed graph topologically, as far as its cycles allow. A Graph has vertices numbered from
// 0, and a list of edges as pairs of these numbers.
#include <vector>

#include "planner/base/graph/graph.hpp"

namespace planner::graph {

/// Returns all vertices in an order in which an edge leads backward only if it closes a cycle. An edge goes from its
/// first vertex to its second. A depth-first search, started from vertex 0 upwards, decides which edge closes a cycle:
/// the edges 0->2, 2->1 and 1->2 give 0, 2, 1. The search takes linear time and does not recurse.
std::vector<int> forward_order(const Graph& graph);

/// Returns a number for each vertex. Two vertices have the same one if each can reach the other.
std::vector<int> strong_components(const Graph& graph);

}  // namespace planner::graph
