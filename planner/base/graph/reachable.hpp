#pragma once
// What some vertices reach when each edge is followed only from its first vertex to its second.
#include <memory>
#include <span>
#include <vector>

#include "planner/base/graph/graph.hpp"

namespace planner::graph {

class DirectedGraph {
 public:
  /// Cycles and parallel edges are allowed.
  explicit DirectedGraph(const Graph& graph);

  /// For each vertex the one before it on a shortest path from one of `sources`: itself for a source, and -1 if there
  /// is no path. Linear time, and not recursive.
  std::vector<int> search_from(std::span<const int> sources) const;

 private:
  struct Edges;
  std::shared_ptr<const Edges> edges_;
};

}  // namespace planner::graph
