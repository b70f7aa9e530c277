#pragma once
// Finds the Redis servers that are configured to start as the primary, and that Swarm may restart before Sentinel has
// promoted a replica. If such a server restarts without its data, the replicas copy it and lose theirs too. A
// NamedService is a Swarm service with its host name and the name of its stack, and `services` lists all that are
// analysed.
#include <span>
#include <vector>

#include "planner/base/model/data_quorum.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// Updates each of the `quorums` (groups of replicating servers) that is Redis with Sentinel. It lists the servers at
/// risk in DataQuorum::first_primaries, and records in DataQuorum::failover_wait_shown whether the input shows
/// Sentinel's down-after-milliseconds.
void mark_first_primaries(std::span<const NamedService> services, std::vector<model::DataQuorum>& quorums);

}  // namespace planner::systems
