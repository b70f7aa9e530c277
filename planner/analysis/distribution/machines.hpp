#pragma once
// Chooses the machines to promote, demote, add or remove so that the Swarm's managers reach a given distribution. The
// cluster is either a running Swarm or a spec, the user's TOML description of the nodes and services. A spec may name
// its machines, or only say how many there are in a place (a zone or rack).
#include <set>
#include <string>
#include <vector>

#include "planner/analysis/distribution/buckets.hpp"

namespace planner::distribution {

/// AddedManagers describes new managers that must be added to a spec, because it names no machine that could be
/// promoted.
struct AddedManagers {
  model::PlaceIndex place{};
  int count = 0;
  /// `domains` names the user-declared failure domains, such as a power feed, that contain these managers but not their
  /// whole place.
  std::vector<std::string> domains;
};

/// RoleChanges lists the workers to promote, the managers to demote or remove, and the managers to add. No node is in
/// two lists.
struct RoleChanges {
  std::vector<model::NodeIndex> promote, demote;
  std::vector<model::NodeIndex> remove;  // The spec only counts these managers, so they are deleted instead of demoted.
  std::vector<AddedManagers> add;
};

/// MachineHints guides the choice among machines that are in the same failure domains.
struct MachineHints {
  /// The spec writes out these host names. Only named machines are promoted or demoted; every node of a running Swarm
  /// counts as named.
  std::set<std::string> named;
  /// These nodes hold data or a member of a system such as etcd, so other nodes change their role first.
  std::set<model::NodeIndex> busy;
  /// `leader` is the host name of the Raft leader. Managers outside `busy` are demoted before those in it, and the
  /// leader is the last of whichever of these two sets it is in.
  std::string leader;
};

/// Returns the changes after which bucket i (a set of interchangeable nodes) has counts[i] managers. `bucketed` says
/// which nodes are in each bucket, and must be the result of manager_buckets(cluster). `counts` may have one more
/// entry, for a site that does not exist yet, which is ignored.
RoleChanges role_changes(const model::Cluster& cluster, const BucketedLayout& bucketed, const Counts& counts,
                         const MachineHints& hints);

}  // namespace planner::distribution
