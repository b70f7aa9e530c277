#pragma once
// Shortest distances in a graph with weighted edges.
#include <span>
#include <vector>

#include "planner/base/graph/graph.hpp"

namespace planner::graph {

/// The shortest distance from one vertex to each; infinity if there is no path. `weights` by edge, at least 0, in any
/// unit; infinity: unusable. A `closed` vertex is never entered, not even the first one; empty: none is closed. O(edges
/// · log vertices).
std::vector<double> shortest_paths(const Graph& graph, std::span<const double> weights, int from,
                                   const std::vector<bool>& closed = {});

/// The same from each of several vertices. Reads the graph once, which takes most of the time.
std::vector<std::vector<double>> shortest_paths_from(const Graph& graph, std::span<const double> weights,
                                                     std::span<const int> from, const std::vector<bool>& closed = {});

}  // namespace planner::graph
