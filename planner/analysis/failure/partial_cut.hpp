#pragma once
// A cut that leaves places connected through a third: which nodes Swarm marks Down depends on the leader.
#include <vector>

#include "planner/analysis/failure/reach.hpp"

namespace planner::failure {

struct UnderLeaders {
  std::vector<model::NodeIndex> leaders;  // any one of them leads; sorted
  std::vector<model::NodeIndex> down;     // up and on the leader's side, but marked Down; sorted
};

/// Groups `leaders`, the managers that may lead, by what follows. They are on `side`. Returns nothing if all places of
/// this side reach each other.
std::vector<UnderLeaders> down_by_leader(const model::Topology& topology, const Failure& failure,
                                         const Reachability& reached, const Side& side,
                                         const std::vector<model::NodeIndex>& leaders);

}  // namespace planner::failure
