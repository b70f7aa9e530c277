// Runs Dijkstra's search of Boost.Graph. Callers search one large graph from many vertices, so it is stored once, in
// the compact form that needs no list for each vertex.
#include "planner/base/graph/shortest_paths.hpp"

#include <boost/graph/compressed_sparse_row_graph.hpp>
#include <boost/graph/dijkstra_shortest_paths_no_color_map.hpp>
#include <cassert>
#include <cstddef>
#include <limits>
#include <utility>

#include "planner/base/text/index.hpp"

namespace planner::graph {
namespace {

constexpr double kInfinity = std::numeric_limits<double>::infinity();

using WeightedArcs = boost::compressed_sparse_row_graph<boost::directedS, boost::no_property, double>;

/// Returns both directions of each edge between two open vertices.
WeightedArcs open_arcs_of(const Graph& graph, std::span<const double> weights, const std::vector<bool>& closed) {
  std::vector<std::pair<std::size_t, std::size_t>> arcs;
  std::vector<double> lengths;
  for (std::size_t edge = 0; edge < weights.size(); ++edge) {
    const std::size_t a = at(graph.edges[edge].first), b = at(graph.edges[edge].second);
    if (!closed.empty() && (closed[a] || closed[b])) continue;
    arcs.insert(arcs.end(), {{a, b}, {b, a}});
    lengths.insert(lengths.end(), 2, weights[edge]);
  }
  return {boost::edges_are_unsorted_multi_pass, arcs.begin(), arcs.end(), lengths.begin(), at(graph.vertices)};
}

}  // namespace

std::vector<double> shortest_paths(const Graph& graph, std::span<const double> weights, int from,
                                   const std::vector<bool>& closed) {
  return std::move(shortest_paths_from(graph, weights, std::span(&from, 1), closed).front());
}

std::vector<std::vector<double>> shortest_paths_from(const Graph& graph, std::span<const double> weights,
                                                     std::span<const int> from, const std::vector<bool>& closed) {
  assert(weights.size() == graph.edges.size());
  const WeightedArcs arcs = open_arcs_of(graph, weights, closed);
  std::vector<std::vector<double>> rows;
  for (const int vertex : from) {
    assert(vertex >= 0 && vertex < graph.vertices);
    std::vector<double>& distances = rows.emplace_back(at(graph.vertices), kInfinity);
    if (!closed.empty() && closed[at(vertex)]) continue;
    boost::dijkstra_shortest_paths_no_color_map(
        arcs, at(vertex),
        boost::weight_map(boost::get(boost::edge_bundle, arcs)).distance_map(distances.data()).distance_inf(kInfinity));
  }
  return rows;
}

}  // namespace planner::graph
