// The result is the reverse of the order in which a depth-first search finishes the vertices.
#include "planner/base/graph/forward_order.hpp"

#include <boost/graph/adjacency_list.hpp>
#include <boost/graph/depth_first_search.hpp>
#include <boost/graph/strong_components.hpp>
#include <cstddef>

namespace planner::graph {

namespace {

auto directed_graph_of(const Graph& graph) {
  boost::adjacency_list<boost::vecS, boost::vecS, boost::directedS> directed(static_cast<std::size_t>(graph.vertices));
  for (const auto& [from, to] : graph.edges)
    boost::add_edge(static_cast<std::size_t>(from), static_cast<std::size_t>(to), directed);
  return directed;
}

}  // namespace

std::vector<int> strong_components(const Graph& graph) {
  std::vector<int> component(static_cast<std::size_t>(graph.vertices));
  boost::strong_components(directed_graph_of(graph), component.data());
  return component;
}

std::vector<int> forward_order(const Graph& graph) {
  const auto count = static_cast<std::size_t>(graph.vertices);
  const auto directed = directed_graph_of(graph);
  std::vector<std::size_t> finished(count);
  std::vector<boost::default_color_type> colours(count);
  std::size_t time = 0;
  boost::depth_first_search(
      directed, boost::make_dfs_visitor(boost::stamp_times(finished.data(), time, boost::on_finish_vertex())),
      colours.data());
  std::vector<int> order(count);
  for (std::size_t vertex = 0; vertex < count; ++vertex) order[count - finished[vertex]] = static_cast<int>(vertex);
  return order;
}

}  // namespace planner::graph
