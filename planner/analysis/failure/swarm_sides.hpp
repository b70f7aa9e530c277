#pragma once
// Finds the sides into which a failure partitions the Swarm, from what links/reachability.hpp says. If a cut
// leaves places connected through a third, the leader decides which nodes Swarm marks Down.
#include <vector>

#include "planner/analysis/failure/failure.hpp"
#include "planner/analysis/links/reachability.hpp"

namespace planner::failure {

/// Zones and racks that are connected, directly or through others.
struct Side {
  model::RoleCounts nodes;                // Swarm nodes that are up
  std::vector<model::PlaceIndex> places;  // zones and racks with nodes that are up, in place order
};

struct Reach {
  links::Reachability reached;
  std::vector<Side> sides;     // those with nodes that are up; most managers first, then by place
  std::vector<bool> may_lead;  // by manager: it is up and reaches a majority, itself included
  int managers_up = 0;
};

/// `managers` must be the result of model::managers_of.
Reach reach_after(const model::Cluster& cluster, const links::SiteMap& map, std::span<const model::NodeIndex> managers,
                  const Failure& failure);

/// Gives a class to each zone or rack in which a Swarm node is up.
links::Reachability reachability(const model::Cluster& cluster, const links::SiteMap& map, const Failure& failure);

/// Returns the routes of the tunnels. There are none without tunnels, or without links, where each tunnel is direct.
links::TunnelWays tunnels_along_links(const model::Cluster& cluster);

/// This form suits many failures of one cluster: `tunnels` comes from tunnels_along_links.
/// The places in `also` get a class even without a Swarm node that is up, unless the spec has links and they are at an
/// edge, or its tunnels end in their region and that is down.
links::Reachability reachability(const model::Cluster& cluster, const links::SiteMap& map,
                                 const links::TunnelWays& tunnels, const Failure& failure,
                                 std::span<const model::PlaceIndex> also);

/// Returns for each part whether the failure takes it, or a place around it, entirely.
std::vector<bool> parts_down(const links::SiteMap& map, const model::Topology& topology, const Failure& failure);

struct UnderLeaders {
  std::vector<model::NodeIndex> leaders;  // any one of them leads; sorted
  std::vector<model::NodeIndex> down;     // up and on the leader's side, but marked Down; sorted
};

/// Groups `leaders`, the managers that may lead, by what follows. They are on the first side. Returns nothing if all
/// places of this side reach each other.
std::vector<UnderLeaders> down_by_leader(const model::Topology& topology, const Failure& failure, const Reach& reach,
                                         const std::vector<model::NodeIndex>& leaders);

}  // namespace planner::failure
