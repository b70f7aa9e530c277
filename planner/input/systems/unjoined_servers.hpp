#pragma once
// Finds servers that cannot be a cluster, whatever is declared, because nothing tells them of each other.
#include <span>
#include <vector>

#include "planner/base/model/data_quorum.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// True for a server of a known system that runs its public image, and has no setting, file or script that could join
/// it to another server.
bool is_unjoined(const NamedService& named);

/// Marks each quorum of such servers as DataQuorum::separate, so that it needs all of its members.
void mark_unjoined(std::span<const NamedService> services, std::vector<model::DataQuorum>& quorums);

}  // namespace planner::systems
