// Connected components, and what disconnects them.
//
// Question: which single vertices and edges keep the graph connected?
// Idea: in a depth-first tree, let low(v) be the earliest discovered vertex that the subtree of v reaches by one edge
// outside the tree. If the subtree reaches nothing above itself, only the edge to its parent connects it.
//
// Example: the triangle 0 1 2 and the edge 2–3, found in the order 0 1 2 3. low(2) = low(1) = 0, because of 2–0; low(3)
// = 3. So the edge 2–3 is a bridge and 2 an articulation point.
//
// Cost: linear. Source: Hopcroft and Tarjan, Efficient algorithms for graph manipulation, 1973.
#include "planner/base/graph/biconnected.hpp"

#include <algorithm>
#include <boost/graph/adjacency_list.hpp>
#include <boost/graph/biconnected_components.hpp>
#include <boost/graph/connected_components.hpp>
#include <cstddef>
#include <iterator>
#include <utility>

#include "planner/base/text/index.hpp"

namespace planner::graph {
namespace {

std::pair<int, int> ends_of(const std::pair<int, int>& edge) { return std::minmax(edge.first, edge.second); }

// Sorted pairs of vertices with several edges between them. Boost's low points ignore a second edge to the parent.
std::vector<std::pair<int, int>> joined_twice(const Graph& graph) {
  std::vector<std::pair<int, int>> ends;
  for (const auto& edge : graph.edges) ends.push_back(ends_of(edge));
  std::ranges::sort(ends);
  std::vector<std::pair<int, int>> twice;
  for (std::size_t i = 1; i < ends.size(); ++i)
    if (ends[i] == ends[i - 1]) twice.push_back(ends[i]);
  return twice;
}

}  // namespace

std::vector<int> components(const Graph& graph) {
  boost::adjacency_list<boost::vecS, boost::vecS, boost::undirectedS> adjacency(at(graph.vertices));
  for (const auto& [a, b] : graph.edges) add_edge(at(a), at(b), adjacency);
  // Boost starts each component at the lowest remaining vertex, which gives the promised numbers.
  std::vector<int> component(at(graph.vertices), 0);
  if (graph.vertices > 0) boost::connected_components(adjacency, component.data());
  return component;
}

SinglePoints single_points(const Graph& graph) {
  boost::adjacency_list<boost::vecS, boost::vecS, boost::undirectedS> adjacency(at(graph.vertices));
  for (const auto& [a, b] : graph.edges)
    if (a != b) add_edge(at(a), at(b), adjacency);
  std::vector<std::size_t> found, discovered(at(graph.vertices)), low(at(graph.vertices)), parent(at(graph.vertices));
  boost::articulation_points(
      adjacency, std::back_inserter(found),
      boost::discover_time_map(discovered.data()).lowpoint_map(low.data()).predecessor_map(parent.data()));

  SinglePoints result;
  for (const std::size_t vertex : found) result.articulation.push_back(static_cast<int>(vertex));
  std::ranges::sort(result.articulation);
  const std::vector<std::pair<int, int>> twice = joined_twice(graph);
  const auto hangs = [&](int above, int below) {
    return parent[at(below)] == at(above) && low[at(below)] == discovered[at(below)];
  };
  for (std::size_t i = 0; i < graph.edges.size(); ++i) {
    const auto [a, b] = graph.edges[i];
    if (a == b || (!hangs(a, b) && !hangs(b, a))) continue;
    if (!std::ranges::binary_search(twice, ends_of(graph.edges[i]))) result.bridges.push_back(static_cast<int>(i));
  }
  return result;
}

}  // namespace planner::graph
