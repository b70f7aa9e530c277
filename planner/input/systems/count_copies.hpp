#pragma once
// Works out how many servers must be up in a clustered system, such as Kafka or Elasticsearch, that copies each piece
// of its data to only some servers. The answer consists of quorums, each a set of servers of which a certain number
// must be up.
#include <vector>

#include "planner/input/systems/count_members.hpp"

namespace planner::systems {

/// Returns a quorum for each set of servers that share pieces of data, such as a data tier of Elasticsearch. `group`
/// has all servers of one cluster, and `voters` is the quorum of those that vote. If a set consists of exactly the
/// voters, the number of failures that its data tolerates is stored in `voters` instead.
std::vector<ClusterQuorum> count_copies(const System& system, const std::vector<Member>& group,
                                        model::DataQuorum& voters);

}  // namespace planner::systems
