#pragma once
// The connected sides of the routing after a loss, and the most managers on one of them.
#include <vector>

#include "planner/analysis/links/routing.hpp"
#include "planner/base/graph/graph.hpp"

namespace planner::links {

/// What is down; nothing if both are empty.
struct RoutingLoss {
  std::vector<bool> parts;  // by part
  std::vector<bool> links;  // by link
};

/// Finds sides without allocating, since searches call it hundreds of thousands of times. A join works while its link,
/// both its sites and the parts that it names are up. Every site has a part, and is up while one of them is.
class Sides {
 public:
  explicit Sides(const Routing& routing);

  /// The side of each site, −1 if the site is down. Sides are numbered from 0 by their lowest site. Valid until the
  /// next call.
  const std::vector<int>& find(const RoutingLoss& loss);

  /// The most managers on one side. `manager_up` by manager; a manager in a part that is down always counts as down.
  int heaviest(const RoutingLoss& loss, const std::vector<bool>& manager_up);

  /// By part: whether the sides that `find` returned last for this loss connect their managers through it. The loss of
  /// other parts separates no managers.
  std::vector<bool> needed_parts(const RoutingLoss& loss) const;

 private:
  struct Edge {
    Join join;
    int link = 0;
  };

  std::vector<int> site_of_part_;
  std::vector<int> part_of_manager_;
  std::vector<Edge> edges_;
  std::vector<Join> forest_;  // the joins that united two sides
  std::vector<int> above_;    // towards the root, the lowest site of the side; −1: the site is down
  std::vector<int> side_;
  std::vector<int> managers_;  // by side
};

/// Like Sides::find, for a single call.
std::vector<int> sides(const Routing& routing, const RoutingLoss& loss);

/// Sites as vertices and joins as edges, by link. Ignores the parts at which joins end.
struct RoutingGraph {
  graph::Graph graph;
  std::vector<int> link_of_edge;
};

RoutingGraph graph_of(const Routing& routing);

}  // namespace planner::links
