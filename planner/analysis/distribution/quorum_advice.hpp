#pragma once
// Where the members of a data quorum should be, by the same search as for the managers.
#include <optional>
#include <set>
#include <vector>

#include "planner/analysis/application/verdict.hpp"
#include "planner/analysis/distribution/advice.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"

namespace planner::distribution {

/// Where members are, and where they may go.
struct QuorumRoom {
  std::vector<application::HostIndex> members;  // those whose places are known
  std::set<model::PoolIndex> pools;
  bool grows = false;  // a place may get more members than it has nodes
};

/// The members that Swarm cannot place elsewhere, and the pools that may run members if no constraint picks nodes.
QuorumRoom room_of_quorum(const model::Cluster& cluster, const stackfile::SwarmNodes& nodes,
                          const application::Application& application, const application::Part& part);

struct QuorumAdvice {
  Seating seating;
  Advice advice;
};

/// The quorum keeps its number of members, unless it tolerates the loss of none. A node holds at most one task of it.
/// Where Swarm chooses the nodes, `now` has no members. Returns nullopt if the places of some members are not known.
std::optional<QuorumAdvice> advise_on_quorum(const model::Cluster& cluster, const application::Application& application,
                                             const application::Verdict& verdict, const application::Part& part,
                                             const QuorumRoom& room);

}  // namespace planner::distribution
