#pragma once
// Connected components, and the articulation points and bridges whose loss disconnects them.
#include <vector>

#include "planner/base/graph/graph.hpp"

namespace planner::graph {

/// The component of each vertex. Components are numbered from 0 by their lowest vertex. Linear time.
std::vector<int> components(const Graph& graph);

struct SinglePoints {
  std::vector<int> articulation;  // vertices whose loss disconnects their component; sorted
  std::vector<int> bridges;       // indices of edges whose loss disconnects their ends; sorted
};

/// Linear time. Not recursive, so chains may have any length.
SinglePoints single_points(const Graph& graph);

}  // namespace planner::graph
