#pragma once
// Says how many of the servers of one cluster must be up.
#include <vector>

#include "planner/base/model/data_quorum.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// A set of the servers, with its own rule.
struct Counted {
  model::DataQuorum quorum;      // without its id, its system and its evidence
  std::string_view suffix = {};  // tells it from the first one: "data"
};

/// Usually one quorum. Two if those that vote are not those that hold the data; the cluster needs both. None for a
/// single server.
std::vector<Counted> count_members(const System& system, const std::vector<Member>& group);

}  // namespace planner::systems
