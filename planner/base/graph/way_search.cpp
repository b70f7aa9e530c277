// Runs Dijkstra's search of Boost.Graph, with lengths that compare in the order of way_search.hpp.
#include "planner/base/graph/way_search.hpp"

#include <algorithm>
#include <boost/graph/compressed_sparse_row_graph.hpp>
#include <boost/graph/dijkstra_shortest_paths_no_color_map.hpp>
#include <boost/property_map/function_property_map.hpp>
#include <cmath>
#include <limits>
#include <tuple>

#include "planner/base/text/index.hpp"

namespace planner::graph {

struct WayLength {
  int unknown = 0;
  double known = 0;
  int arcs = 0;
  int end = 0;  // Of two equal ways, the search follows the one to the lower vertex first, so results are repeatable.
  int last_arc = -1;

  bool operator<(const WayLength& other) const {
    return std::tie(unknown, known, arcs, end) < std::tie(other.unknown, other.known, other.arcs, other.end);
  }
};

namespace {

constexpr WayLength kNoWay{std::numeric_limits<int>::max()};

bool is_way(const WayLength& length) { return length < kNoWay; }

WayLength followed_by(const WayLength& way, const WayLength& arc) {
  if (!is_way(way) || !is_way(arc)) return kNoWay;
  return {way.unknown + arc.unknown, way.known + arc.known, way.arcs + 1, arc.end, arc.last_arc};
}

using DirectedArcs = boost::compressed_sparse_row_graph<boost::directedS>;

/// Boost's search can only be ended by an exception, which is slow. Closing all arcs has the same effect.
struct ArrivalWatch : boost::default_dijkstra_visitor {
  std::size_t until;
  bool* has_arrived;

  void examine_vertex(std::size_t vertex, const DirectedArcs&) const { *has_arrived = *has_arrived || vertex == until; }
};

}  // namespace

struct WaySearch::State {
  std::vector<std::pair<int, int>> ends;  // by arc
  DirectedArcs arcs;
  std::vector<WayLength> of_arc = {}, to_vertex = {};
};

WaySearch::WaySearch(const Graph& graph, std::span<const double> lengths)
    : state_(std::make_shared<State>(
          State{graph.edges, {boost::edges_are_sorted, graph.edges.begin(), graph.edges.end(), at(graph.vertices)}})) {
  for (int arc = 0; const double length : lengths) {
    const bool is_known = std::isfinite(length);
    state_->of_arc.push_back({is_known ? 0 : 1, is_known ? length : 0, 1, graph.edges[at(arc)].second, arc});
    ++arc;
  }
  state_->to_vertex.resize(at(graph.vertices));
}

void WaySearch::run(int from, int until, const std::function<bool(int arc)>& is_open) {
  bool has_arrived = false;
  const auto length_of = [&](DirectedArcs::edge_descriptor edge) {
    const std::size_t arc = boost::get(boost::edge_index, state_->arcs, edge);
    return !has_arrived && is_open(static_cast<int>(arc)) ? state_->of_arc[arc] : kNoWay;
  };
  boost::dijkstra_shortest_paths_no_color_map(
      state_->arcs, at(from), boost::dummy_property_map(), state_->to_vertex.data(),
      boost::make_function_property_map<DirectedArcs::edge_descriptor>(length_of),
      boost::get(boost::vertex_index, state_->arcs), std::less<>(), followed_by, kNoWay, WayLength(),
      ArrivalWatch{{}, static_cast<std::size_t>(until), &has_arrived});
}

std::optional<std::vector<int>> WaySearch::way_to(int vertex) const {
  if (!is_way(state_->to_vertex[at(vertex)])) return std::nullopt;
  std::vector<int> arcs;
  while (state_->to_vertex[at(vertex)].arcs > 0) {
    arcs.push_back(state_->to_vertex[at(vertex)].last_arc);
    vertex = state_->ends[at(arcs.back())].first;
  }
  std::ranges::reverse(arcs);
  return arcs;
}

}  // namespace planner::graph
