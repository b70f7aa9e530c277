// Question: how far is every vertex from one of them?
// Idea: Dijkstra's search. The edges of each vertex are neighbours in one array, because callers search the same large
// graph from many vertices, and building a list for each vertex took longer than the search.
//
// Example: a–b 9, a–b 2, b–c 1: from a it is 2 to b and 3 to c.
//
// Cost: edges · log vertices. Source: Dijkstra, A note on two problems in connexion with graphs, 1959.
#include "planner/base/graph/shortest_paths.hpp"

#include <cassert>
#include <cstddef>
#include <functional>
#include <limits>
#include <queue>
#include <utility>

#include "planner/base/text/index.hpp"

namespace planner::graph {
namespace {

constexpr double kInfinity = std::numeric_limits<double>::infinity();

struct Neighbour {
  int vertex = 0;
  double length = 0;
};

struct Neighbours {
  std::vector<std::size_t> first;  // by vertex, and one more: where its neighbours begin
  std::vector<Neighbour> all;
};

Neighbours neighbours_of(const Graph& graph, std::span<const double> weights) {
  Neighbours result{std::vector<std::size_t>(at(graph.vertices) + 1, 0), std::vector<Neighbour>(2 * weights.size())};
  for (const auto& [a, b] : graph.edges) {
    ++result.first[at(a)];
    ++result.first[at(b)];
  }
  for (std::size_t vertex = 1; vertex < result.first.size(); ++vertex) result.first[vertex] += result.first[vertex - 1];
  for (std::size_t i = 0; i < weights.size();
       ++i) {  // moves each `first` from the end of its neighbours to their start
    const auto [a, b] = graph.edges[i];
    assert(weights[i] >= 0);
    result.all[--result.first[at(a)]] = {b, weights[i]};
    result.all[--result.first[at(b)]] = {a, weights[i]};
  }
  return result;
}

std::vector<double> distances_from(const Neighbours& neighbours, int from, const std::vector<bool>& closed) {
  const auto is_closed = [&](int vertex) { return !closed.empty() && closed[at(vertex)]; };
  std::vector<double> distances(neighbours.first.size() - 1, kInfinity);
  if (is_closed(from)) return distances;
  using Open = std::pair<double, int>;
  std::priority_queue<Open, std::vector<Open>, std::greater<>> open;
  distances[at(from)] = 0;
  open.emplace(0, from);
  while (!open.empty()) {
    const auto [distance, vertex] = open.top();
    open.pop();
    if (distance > distances[at(vertex)]) continue;
    const std::size_t first = neighbours.first[at(vertex)], end = neighbours.first[at(vertex) + 1];
    const double* const known = distances.data();
    for (const auto [next, length] : std::span(neighbours.all).subspan(first, end - first)) {
      if (distance + length >= known[next] || is_closed(next)) continue;
      distances[at(next)] = distance + length;
      open.emplace(distances[at(next)], next);
    }
  }
  return distances;
}

}  // namespace

std::vector<double> shortest_paths(const Graph& graph, std::span<const double> weights, int from,
                                   const std::vector<bool>& closed) {
  return std::move(shortest_paths_from(graph, weights, std::span(&from, 1), closed).front());
}

std::vector<std::vector<double>> shortest_paths_from(const Graph& graph, std::span<const double> weights,
                                                     std::span<const int> from, const std::vector<bool>& closed) {
  assert(weights.size() == graph.edges.size());
  const Neighbours neighbours = neighbours_of(graph, weights);
  std::vector<std::vector<double>> rows;
  for (const int vertex : from) {
    assert(vertex >= 0 && vertex < graph.vertices);
    rows.push_back(distances_from(neighbours, vertex, closed));
  }
  return rows;
}

}  // namespace planner::graph
