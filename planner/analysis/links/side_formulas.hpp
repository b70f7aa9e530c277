#pragma once
// States as formulas which sites are cut off from each other. The minimal cuts and the probability of losing the quorum
// with links are both read from them.
#include <vector>

#include "planner/base/graph/decision_diagram.hpp"
#include "planner/base/graph/graph.hpp"

namespace planner::links {

struct FallibleHop {
  int to = 0;  // site
  graph::Formula is_closed = graph::kNever;
};

/// The routing, with a formula for the loss of each site and of each hop between two.
struct FallibleSites {
  /// Begins without hops, and with sites that are never lost. `joined` gives the order.
  FallibleSites(const graph::Graph& joined, std::vector<int> managers_by_site);

  void add_hop(int a, int b, graph::Formula is_closed);

  std::vector<int> managers;  // by site
  /// Sites near the one with the most managers come first. A diagram stays small if its variables are in this order,
  /// and each site is followed by its links to earlier sites.
  std::vector<int> order;
  std::vector<graph::Formula> is_lost;         // by site
  std::vector<std::vector<FallibleHop>> hops;  // by site; each hop is listed at both ends
};

/// Describes the side of one site, the start. All managers of its sites count, whether they are up or not.
struct SideFormulas {
  graph::Formula lacks_majority = graph::kAlways;
  std::vector<graph::Formula> is_cut_off;  // by site
};

/// Returns the sides of several starts. If a side has a majority, one of the results is exactly that side. Any other
/// result may have only a part of its side.
std::vector<SideFormulas> side_formulas(graph::DecisionDiagram& diagram, FallibleSites sites);

}  // namespace planner::links
