#pragma once
// Articulation points and bridges: vertices and edges whose loss disconnects the graph.
#include <vector>

#include "planner/base/graph/graph.hpp"

namespace planner::graph {

struct SinglePoints {
  std::vector<int> articulation;  // vertices whose loss disconnects their component; sorted
  std::vector<int> bridges;       // indices of edges whose loss disconnects their ends; sorted
};

/// Linear time. Not recursive, so chains may have any length.
SinglePoints single_points(const Graph& graph);

}  // namespace planner::graph
