#pragma once
// A graph as plain data, the input of the algorithms in this folder. Only reachable.hpp gives its edges a direction.
#include <utility>
#include <vector>

namespace planner::graph {

/// Vertices are numbered from 0. Parallel edges are allowed; an edge from a vertex to itself has no effect.
struct Graph {
  int vertices = 0;
  std::vector<std::pair<int, int>> edges;
};

}  // namespace planner::graph
