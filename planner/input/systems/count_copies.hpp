#pragma once
// Works out how many servers must be up in a clustered system, such as Kafka or Elasticsearch, that copies each piece
// of its data to only some servers. The answer consists of quorums, each a set of servers of which a certain number
// must be up. For example, five Kafka brokers with 3 copies and min.insync.replicas=2 tolerate one loss, so 4 must be
// up.
#include <vector>

#include "planner/input/systems/count_members.hpp"

namespace planner::systems {

/// Returns a quorum for each set of servers that share pieces of data, such as a data tier of Elasticsearch. A
/// ClusterQuorum is such a quorum (model::DataQuorum) with a suffix for its id, such as "hot". `system` describes the
/// product, including its usual number of copies. `group` has all services of one cluster, each with its settings.
/// `voters` is the quorum, already computed, of the servers that vote in the cluster's elections.
///
/// If the servers with the data are exactly the voters, they get no second quorum. Instead, `voters.tolerates` is set
/// to the number of failures that the data tolerates. The exception is a cluster of four to nine servers that keeps
/// one copy in each of three configured localities (such as zones) of up to three servers. It gets several quorums of
/// three servers, one from each locality.
std::vector<ClusterQuorum> count_copies(const System& system, const std::vector<Member>& group,
                                        model::DataQuorum& voters);

}  // namespace planner::systems
