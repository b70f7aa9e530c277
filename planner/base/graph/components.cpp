// Uses the disjoint sets of Boost.Graph, which take nearly constant time for each edge.
#include "planner/base/graph/components.hpp"

#include <algorithm>
#include <boost/pending/disjoint_sets.hpp>
#include <boost/property_map/property_map.hpp>
#include <numeric>

#include "planner/base/text/index.hpp"

namespace planner::graph {
namespace {

/// Boost also takes plain pointers, but does not find its functions for them after some other headers of Boost.Graph.
using ByVertex = boost::iterator_property_map<int*, boost::typed_identity_property_map<int>>;
using DisjointSets = boost::disjoint_sets<ByVertex, ByVertex, boost::find_with_path_halving>;

}  // namespace

Components::Components(int vertices) : ranks_(at(vertices)), parents_(at(vertices)) { remove_edges(); }

void Components::remove_edges() {
  std::ranges::fill(ranks_, 0);
  std::iota(parents_.begin(), parents_.end(), 0);
}

bool Components::add_edge(int a, int b) {
  DisjointSets sets(ByVertex(ranks_.data()), ByVertex(parents_.data()));
  const int root_of_a = sets.find_set(a), root_of_b = sets.find_set(b);
  if (root_of_a != root_of_b) sets.link(root_of_a, root_of_b);
  return root_of_a != root_of_b;
}

int Components::root_of(int vertex) {
  return DisjointSets(ByVertex(ranks_.data()), ByVertex(parents_.data())).find_set(vertex);
}

}  // namespace planner::graph
