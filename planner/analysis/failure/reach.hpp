#pragma once
// Finds which places still reach each other after a failure, and the sides into which it partitions the Swarm. If a cut
// leaves places connected through a third, the leader decides which nodes Swarm marks Down.
#include <vector>

#include "planner/analysis/failure/failure.hpp"
#include "planner/analysis/links/site_map.hpp"
#include "planner/analysis/links/tunnel_ways.hpp"

namespace planner::failure {

/// Zones and racks that are connected, directly or through others.
struct Side {
  model::RoleCounts nodes;                // Swarm nodes that are up
  std::vector<model::PlaceIndex> places;  // zones and racks with nodes that are up, in place order
};

struct Reach {
  std::vector<Side> sides;     // those with nodes that are up; most managers first, then by place
  std::vector<bool> may_lead;  // by manager: it is up and reaches a majority, itself included
  int managers_up = 0;
};

/// `managers` must be the result of model::managers_of.
Reach reach_after(const model::Cluster& cluster, const links::SiteMap& map, std::span<const model::NodeIndex> managers,
                  const Failure& failure);

/// Which zones and racks reach each other, directly or along links.
struct Reachability {
  IndexedVector<model::PlaceIndex, int> class_of_place;  // by place; −1 if no Swarm node is up there
  std::vector<std::vector<bool>> reaches;                // class by class
};

Reachability reachability(const model::Cluster& cluster, const links::SiteMap& map, const Failure& failure);

/// Returns the routes of the tunnels. There are none without tunnels, or without links, where each tunnel is direct.
links::TunnelWays tunnels_along_links(const model::Cluster& cluster);

/// This form suits many failures of one cluster: `tunnels` comes from tunnels_along_links.
/// The places in `also` get a class even without a Swarm node that is up, unless they have links and are at an edge.
Reachability reachability(const model::Cluster& cluster, const links::SiteMap& map, const links::TunnelWays& tunnels,
                          const Failure& failure, std::span<const model::PlaceIndex> also);

/// Returns for each part whether the failure takes it, or a place around it, entirely.
std::vector<bool> parts_down(const links::SiteMap& map, const model::Topology& topology, const Failure& failure);

struct UnderLeaders {
  std::vector<model::NodeIndex> leaders;  // any one of them leads; sorted
  std::vector<model::NodeIndex> down;     // up and on the leader's side, but marked Down; sorted
};

/// Groups `leaders`, the managers that may lead, by what follows. They are on `side`. Returns nothing if all places of
/// this side reach each other.
std::vector<UnderLeaders> down_by_leader(const model::Topology& topology, const Failure& failure,
                                         const Reachability& reached, const Side& side,
                                         const std::vector<model::NodeIndex>& leaders);

}  // namespace planner::failure
