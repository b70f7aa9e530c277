#pragma once
// Which node of a running Swarm is which of a spec.
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "planner/base/model/topology.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::drift {

/// A node of the dump.
struct RunningNode {
  std::size_t number = 0;                // in the dump
  std::string name;                      // as docker takes it
  std::optional<model::PoolIndex> pool;  // of the spec; nullopt: the spec does not know it
  std::optional<model::NodeIndex> node;  // nullopt also for a node of a pool that scales
};

struct MatchedNodes {
  std::vector<RunningNode> running;             // by node of the dump
  std::vector<model::NodeIndex> absent;         // of the Swarm, but not in the dump
  IndexedVector<model::PoolIndex, int> scaled;  // by pool that scales: its nodes that run
};

/// Returns the pools that scale and whose `match` the node meets. A manager is in none.
std::vector<model::PoolIndex> scaling_pools_of(const model::Topology& planned, const live::Node& node);

/// By host name; of several with one name, the one that is up. Other nodes by the `match` of pools that scale.
MatchedNodes match_nodes(const model::Topology& planned, const live::Swarm& dump);

}  // namespace planner::drift
