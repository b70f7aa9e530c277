#pragma once
// Finds servers that cannot be a cluster, even if the user declares them as one, because no setting tells them about
// each other. For example, three replicas of the plain postgres image are three separate databases. A NamedService is a
// Swarm service with its host name and the name of its stack, and `services` lists all that are analysed.
#include <span>
#include <vector>

#include "planner/base/model/data_quorum.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// Returns true for a server of a known database or clustered product that runs a stock image (such as postgres, not a
/// custom build), and has no setting, file or script that could join it to another server.
bool is_unjoined(const NamedService& named);

/// Sets DataQuorum::separate for each of the `quorums` (groups of supposedly replicating servers) that consists only of
/// unjoined servers. Each member then has data of its own, so the group tolerates no failure.
void mark_unjoined(std::span<const NamedService> services, std::vector<model::DataQuorum>& quorums);

}  // namespace planner::systems
