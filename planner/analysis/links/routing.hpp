#pragma once
// Private routing for the quorum analysis: sites that have managers or forward traffic, and the links between them.
#include <span>
#include <utility>
#include <vector>

#include "planner/base/graph/graph.hpp"

namespace planner::links {

/// Two sites that a link connects. A link that ends at a zone needs that zone: `from_part`, `to_part`; −1: any part of
/// the site.
struct Join {
  int from = 0;
  int to = 0;
  int from_part = -1;
  int to_part = -1;
};

/// One declared link, which fails as a whole. Between groups it connects several pairs of sites.
struct RoutingLink {
  std::vector<Join> joins;  // never within one site; may be empty
  double p = 0;             // unavailability, 0 … 1; 0: never fails
};

/// A site is a region of the Swarm, a part one of its zones. Edges are left out, since they forward no traffic. A site
/// is up while one of its parts is. Parts of one site always reach each other. Sites reach each other by links, through
/// sites that are up.
struct Routing {
  int sites = 0;
  std::vector<int> site_of_part;
  std::vector<int> part_of_manager;  // managers are numbered from 0 in node order
  std::vector<RoutingLink> links;
};

std::vector<int> managers_by_site(const Routing& routing);

/// Sites as vertices and joins as edges, by link. Ignores the parts at which joins end.
struct RoutingGraph {
  graph::Graph graph;
  std::vector<int> link_of_edge;
};

RoutingGraph graph_of(const Routing& routing);

}  // namespace planner::links
