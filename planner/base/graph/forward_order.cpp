// The result is the reverse of the order in which a depth-first search finishes the vertices.
#include "planner/base/graph/forward_order.hpp"

#include <boost/graph/adjacency_list.hpp>
#include <boost/graph/depth_first_search.hpp>
#include <cstddef>

namespace planner::graph {

std::vector<int> forward_order(const Graph& graph) {
  const auto count = static_cast<std::size_t>(graph.vertices);
  boost::adjacency_list<boost::vecS, boost::vecS, boost::directedS> directed(count);
  for (const auto& [from, to] : graph.edges)
    boost::add_edge(static_cast<std::size_t>(from), static_cast<std::size_t>(to), directed);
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
