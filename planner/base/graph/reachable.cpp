// Runs a breadth-first search from several vertices at once.
#include "planner/base/graph/reachable.hpp"

#include <boost/graph/adjacency_list.hpp>
#include <boost/graph/breadth_first_search.hpp>
#include <cstddef>

namespace planner::graph {

struct DirectedGraph::Edges {
  boost::adjacency_list<boost::vecS, boost::vecS, boost::directedS> out;
};

DirectedGraph::DirectedGraph(const Graph& graph) {
  const auto edges = std::make_shared<Edges>();
  for (int vertex = 0; vertex < graph.vertices; ++vertex) boost::add_vertex(edges->out);
  for (const auto& [from, to] : graph.edges)
    boost::add_edge(static_cast<std::size_t>(from), static_cast<std::size_t>(to), edges->out);
  edges_ = edges;
}

std::vector<int> DirectedGraph::search_from(std::span<const int> sources) const {
  const std::size_t count = boost::num_vertices(edges_->out);
  const std::vector<std::size_t> starts(sources.begin(), sources.end());
  std::vector<std::size_t> before(count, count);
  for (const std::size_t start : starts) before[start] = start;
  std::vector<boost::default_color_type> colours(count);
  boost::queue<std::size_t> queue;
  boost::breadth_first_search(edges_->out, starts.begin(), starts.end(), queue,
                              boost::make_bfs_visitor(boost::record_predecessors(before.data(), boost::on_tree_edge())),
                              colours.data());
  std::vector<int> result;
  result.reserve(count);
  for (const std::size_t vertex : before) result.push_back(vertex == count ? -1 : static_cast<int>(vertex));
  return result;
}

}  // namespace planner::graph
