#pragma once
// Recommends where to put the members of a data quorum: a replicated system, such as etcd, of which a certain number of
// members must be up. It uses the same search as the advice for the managers. An application::Part is one thing that
// the application needs, and each `part` below must be a data quorum. A pool is a set of identical nodes in one place,
// such as a zone or a rack.
//
// `cluster` is the parsed input (nodes, services and settings). `application` is built from it, and lists the parts and
// the hosts on which they may run. An Advice holds the current and the best placement.
#include <optional>
#include <set>
#include <vector>

#include "planner/analysis/application/verdict.hpp"
#include "planner/analysis/distribution/advice.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"

namespace planner::distribution {

/// QuorumCandidates says where the members of a quorum are, and where they may go.
struct QuorumCandidates {
  std::vector<application::HostIndex> members;  // `members` lists the hosts of the members that Swarm cannot move.
  std::set<model::PoolIndex> pools;             // The nodes of these pools are eligible to run a member.
  bool grows = false;  // If true, nodes may be added, so a place may get more members than it has nodes.
};

/// Finds the members that Swarm cannot place elsewhere, and the pools that could run members if the constraints that
/// select particular nodes were removed. `nodes` lists the roles and architectures that constraints can select; pass
/// swarm_nodes(cluster.topology).
QuorumCandidates candidates_of_quorum(const model::Cluster& cluster, const stackfile::SwarmNodes& nodes,
                                      const application::Application& application, const application::Part& part);

struct QuorumAdvice {
  /// `bucketed` describes the sets of interchangeable nodes to which the counts in `advice` refer.
  BucketedLayout bucketed;
  Advice advice;
};

/// Finds the best placement, with at most one task of the quorum on each node. The quorum keeps its number of members,
/// unless it tolerates the loss of none; it then grows to an odd number of at least three. `verdict`, the failure
/// analysis of `application`, supplies the user's goals that are missed today. The current placement, Advice::now,
/// omits the members whose nodes Swarm chooses. Returns nullopt if the failure analysis could not check the part, if
/// the quorum's settings name members that the input does not contain, or if the quorum has more than kMostMembers (63)
/// members.
std::optional<QuorumAdvice> advise_on_quorum(const model::Cluster& cluster, const application::Application& application,
                                             const application::Verdict& verdict, const application::Part& part,
                                             const QuorumCandidates& candidates);

}  // namespace planner::distribution
