#pragma once
// Finds the servers of Redis that start as the primary, and that Swarm may restart before Sentinel has replaced them.
#include <span>
#include <vector>

#include "planner/base/model/data_quorum.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// Fills in DataQuorum::first_primaries and DataQuorum::failover_wait_shown.
void mark_first_primaries(std::span<const NamedService> services, std::vector<model::DataQuorum>& quorums);

}  // namespace planner::systems
