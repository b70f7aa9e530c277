#pragma once
// Works out how many servers of one cluster, such as an etcd cluster or a MongoDB replica set, must be up. The answer
// consists of quorums, each a set of servers of which a certain number must be up. In both functions, `system`
// describes the product, and `group` has the services that form the cluster, each as a Member with its settings.
#include <string>
#include <vector>

#include "planner/base/model/data_quorum.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// Holds one of the quorums that a cluster needs.
struct ClusterQuorum {
  /// The caller still has to fill in the quorum's `id`, `system` (the product's name) and `evidence` (how the cluster
  /// was recognised).
  model::DataQuorum quorum;
  /// If the id is already taken by another quorum, the caller appends this word: "data" turns "mongo" into
  /// "mongo-data".
  std::string suffix = {};
};

/// Returns the quorums of the cluster, all of which it needs. There is usually one, and none for a single server. There
/// are more if only some of the voting servers hold the data or may become the primary.
std::vector<ClusterQuorum> count_members(const System& system, const std::vector<Member>& group);

/// Records in `quorum` how the cluster replicates its writes, and which servers are arbiters. Any server may become the
/// primary, so the least safe settings count. Call it for each quorum that count_members returns, or for one that the
/// user has declared.
void add_replication(const System& system, const std::vector<Member>& group, model::DataQuorum& quorum);

}  // namespace planner::systems
