#pragma once
// Finds the best way through a directed graph in which some arcs are closed, and some have an unknown length.
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "planner/base/graph/graph.hpp"

namespace planner::graph {

/// The best way has the fewest arcs of unknown length, then the least length, and then the fewest arcs.
class WaySearch {
 public:
  /// Each edge of the graph is an arc from its first vertex to its second, and they are sorted by the first. A length
  /// of infinity is unknown.
  WaySearch(const Graph& graph, std::span<const double> lengths);

  /// Searches along the arcs for which `is_open` is true. If it reaches `until`, the ways to other vertices are
  /// unfinished.
  void run(int from, int until, const std::function<bool(int arc)>& is_open);

  /// Returns the arcs of the way that the last search has found, or nullopt if there is none.
  std::optional<std::vector<int>> way_to(int vertex) const;

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace planner::graph
