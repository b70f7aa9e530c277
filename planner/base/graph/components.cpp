#include "planner/base/graph/components.hpp"

#include <boost/graph/adjacency_list.hpp>
#include <boost/graph/connected_components.hpp>
#include <cstddef>

#include "planner/base/text/index.hpp"

namespace planner::graph {

std::vector<int> components(const Graph& graph) {
  boost::adjacency_list<boost::vecS, boost::vecS, boost::undirectedS> adjacency(at(graph.vertices));
  for (const auto& [a, b] : graph.edges) add_edge(at(a), at(b), adjacency);
  // Boost starts each component at the lowest remaining vertex, which gives the promised numbers.
  std::vector<int> component(at(graph.vertices), 0);
  if (graph.vertices > 0) boost::connected_components(adjacency, component.data());
  return component;
}

}  // namespace planner::graph
