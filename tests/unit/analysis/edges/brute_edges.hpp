#pragma once
// What edges reach, by trying every simple path. Written apart from planner/analysis/edges, on places and nodes.
#include <set>
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::test {

/// Domains and links by their names, all lost together.
using Lost = std::vector<std::string>;

struct BrutePath {
  double ms = 0;
  std::vector<std::size_t> links;          // in Cluster::links
  std::vector<model::PlaceIndex> regions;  // from the edge to the home
};

class BruteEdges {
 public:
  explicit BruteEdges(const model::Cluster& cluster) : cluster_(cluster) {}

  /// Every simple path from the edge to any of its homes. With tunnels, those through the regions of the shortest one
  /// to each home.
  std::vector<BrutePath> paths(model::PlaceIndex edge) const;

  /// Includes the case that the home has no load balancer left.
  bool breaks(const Lost& lost, const BrutePath& path) const;

  bool takes_edge(const Lost& lost, model::PlaceIndex edge) const;

  /// The largest set of paths of which no single loss breaks two; losses of groups and of the edge itself do not count.
  int separate(const std::vector<BrutePath>& paths) const;

  /// Domains of this level; "link": links; "": all.
  std::vector<std::string> losses(std::string_view level) const;

 private:
  bool zone_up(const Lost& lost, model::PlaceIndex zone) const;
  bool end_up(const Lost& lost, model::PlaceIndex end) const;
  bool relay_up(const Lost& lost, model::PlaceIndex region) const;
  std::set<model::NodeIndex> nodes_down(const Lost& lost) const;
  bool has_entry(const Lost& lost, model::PlaceIndex region) const;
  void walk(BrutePath& path, std::vector<BrutePath>& found) const;

  const model::Cluster& cluster_;
};

}  // namespace planner::test
