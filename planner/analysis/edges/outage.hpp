#pragma once
// Adds the load balancers and the relays of tunnels to what links::Outage knows about the network.
#include <vector>

#include "planner/analysis/edges/network.hpp"
#include "planner/analysis/links/reach.hpp"

namespace planner::edges {

/// Losses may overlap, and each can be taken back. A region passes traffic while one of its zones is up; with tunnels,
/// while its relay is up. A home serves while one of its load balancers is up.
class Outage {
 public:
  /// Keeps references. `topology`: of the cluster of this network.
  Outage(const Network& network, const model::Topology& topology);

  void lose(const Loss& loss) { count(loss, 1); }
  void restore(const Loss& loss) { count(loss, -1); }
  /// Stops all traffic between two places, on every route.
  void cut(model::PlaceIndex from, model::PlaceIndex to) { routes_.cut(topology_, from, to); }

  bool region_up(int region) const { return routes_.site_is_up(region); }
  /// False if the edge itself is down: all its zones, or all its load balancers.
  bool edge_up(int region) const;
  /// Returns whether a packet gets from the region to the next one: its own, or one that it passes on.
  bool works(int from, const Arc& arc) const;
  /// Returns whether the region has a load balancer that users of the edge reach.
  bool serves(int home, int edge) const;

 private:
  void count(const Loss& loss, int by);
  bool passes_on(int region) const;

  const Network& network_;
  const model::Topology& topology_;
  links::Outage routes_;
  std::vector<int> entry_losses_;             // by entry: how many losses hold it down
  std::vector<int> relay_losses_;             // if tunnels, by region
  std::vector<std::vector<int>> entries_in_;  // by region
};

}  // namespace planner::edges
