#pragma once
// The connected components of a graph whose edges are added one by one.
#include <vector>

namespace planner::graph {

/// Does not allocate after its construction, because searches use one object hundreds of thousands of times.
class Components {
 public:
  /// Begins without edges.
  explicit Components(int vertices);

  void remove_edges();
  /// Returns false if the two were connected already.
  bool add_edge(int a, int b);
  /// Returns the same vertex for all that are connected.
  int root_of(int vertex);

 private:
  std::vector<int> ranks_, parents_;
};

}  // namespace planner::graph
