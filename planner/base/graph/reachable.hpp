#pragma once
// Finds the vertices of a directed graph that can be reached from a set of sources, and the shortest paths to them. A
// Graph has vertices numbered from 0, and a list of edges as pairs of these numbers.
#include <memory>
#include <span>
#include <vector>

#include "planner/base/graph/graph.hpp"

namespace planner::graph {

class DirectedGraph {
 public:
  /// Directs each edge from its first vertex to its second. Cycles and parallel edges are allowed.
  explicit DirectedGraph(const Graph& graph);

  /// Returns each vertex's predecessor on a shortest path from one of `sources`. A source is its own predecessor, and
  /// an unreachable vertex has -1. The search takes linear time and does not recurse.
  std::vector<int> search_from(std::span<const int> sources) const;

 private:
  struct Edges;
  std::shared_ptr<const Edges> edges_;
};

}  // namespace planner::graph
