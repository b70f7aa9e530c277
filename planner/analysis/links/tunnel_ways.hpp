#pragma once
// Through which regions the packets of WireGuard tunnels go.
#include <optional>
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::links {

/// The regions to which one region sends through the same neighbour.
struct TunnelWay {
  int from = 0;
  int through = 0;      // a region with a link to `from`
  std::vector<int> to;  // sorted; `through` is among them
};

struct TunnelWays {
  std::vector<model::PlaceIndex> regions;  // in place order, edges included; a way holds indices of them
  std::vector<TunnelWay> ways;             // by `from`, then by `through`
};

/// Without links every region of the Swarm has a direct way to every other, and each edge to its homes. Nothing goes
/// through an edge, and edges have ways to each other only along a link of their own. The way back is always the same,
/// because a node takes a packet only from the neighbour to which it would send the answer.
TunnelWays tunnel_ways(const model::Cluster& cluster);

/// The regions after `from`, up to and including `to`; empty if there is no way. Both must differ.
std::vector<int> regions_on_way(const TunnelWays& ways, int from, int to);

/// Returns whether the plan joins nodes by tunnels: it has a port for them, and a node with an address inside them.
bool has_tunnels(const model::Cluster& cluster);

/// The node of a region that passes on packets between other regions: the first with a public address. nullopt: none
/// does.
std::optional<model::NodeIndex> relay_of(const model::Topology& topology, model::PlaceIndex region);

}  // namespace planner::links
