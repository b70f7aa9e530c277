#pragma once
// Says how many servers must be up in a system that keeps each piece of its data on only some of them.
#include <vector>

#include "planner/input/systems/count_members.hpp"

namespace planner::systems {

/// A quorum for each set of servers that shares pieces of data. If the voters are such a set, `voters` gets its rule.
std::vector<Counted> count_copies(const System& system, const std::vector<Member>& group, model::DataQuorum& voters);

}  // namespace planner::systems
