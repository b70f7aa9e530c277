#pragma once
// Says how many of the servers of one cluster must be up.
#include <string>
#include <vector>

#include "planner/base/model/data_quorum.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// A set of the servers, with its own rule.
struct Counted {
  model::DataQuorum quorum;  // without its id, its system and its evidence
  std::string suffix = {};   // tells it from the first one: "data"
};

/// Usually one quorum. More if only some of the voters hold the data or may lead; the cluster needs all of these
/// quorums. None for a single server.
std::vector<Counted> count_members(const System& system, const std::vector<Member>& group);

/// Says how the quorum copies its writes. Any of the servers may become the primary, so the worst settings count.
void add_replication(const System& system, const std::vector<Member>& group, model::DataQuorum& quorum);

}  // namespace planner::systems
