#pragma once
// Says which zones and racks reach each other during an outage, with or without links, tunnels and cuts, and what that
// means for the members of a Raft group.
#include <span>
#include <vector>

#include "planner/analysis/links/reach.hpp"
#include "planner/analysis/links/tunnel_ways.hpp"

namespace planner::links {

/// Places that reach the same others form a class. For example, if the only link between two regions fails, the zones
/// of each region form one class. Reaching is mutual, but with a cut, a may reach b, and b reach c, but a not c.
struct Reachability {
  IndexedVector<model::PlaceIndex, int> class_of_place;  // −1: it reaches nothing
  std::vector<std::vector<bool>> reaches;                // class by class

  /// Both places must have a class.
  bool connects(model::PlaceIndex a, model::PlaceIndex b) const;

  /// Returns how many of the `members`, which are counted by class, are reached from this class.
  int sum_reached(std::size_t from, std::span<const int> members) const;

  /// A manager can lead if it reaches a majority, itself included; the others need not reach each other. Returns the
  /// classes that have such a manager. Source: Ongaro and Ousterhout, 2014, 5.2.
  std::vector<int> leading_classes(std::span<const int> managers, int majority) const;

  /// Heartbeats end at the leader. A manager sends its own directly, but any other node tries one manager after
  /// another, which passes them on. Returns for each class whether its workers reach one of these leaders that way.
  /// Source: swarmkit, connectionbroker/broker.go, Select.
  std::vector<bool> heard_through_managers(std::span<const int> leaders, std::span<const int> managers) const;
};

struct Tunnels {
  const TunnelWays& ways;                                   // empty unless tunnels follow the links
  const IndexedVector<model::NodeIndex, bool>& nodes_down;  // A way needs its relays.
};

/// Gives a class to each of the `places`. `outage` is numbered by `map`.
Reachability reachability(const model::Cluster& cluster, const SiteMap& map, const Tunnels& tunnels,
                          const Outage& outage, std::span<const model::PlaceIndex> places);

}  // namespace planner::links
