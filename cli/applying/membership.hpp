// Lets machines join and leave the Swarm.
#pragma once

#include <string>

#include "cli/applying/operation.hpp"

namespace cli {
inline namespace applying {

/// Stops unless the machine answers, has this host name, and belongs to no other Swarm. Returns true if it must join.
bool check_newcomer(const Operation& operation, const std::string& machine);

/// Waits until the machine is a ready node, and joins it as a drained worker if it is none.
void join_swarm(Operation& operation, const std::string& machine);

/// Returns true if the machine of the node has left the Swarm, which may not have noticed that yet.
bool has_left(const Operation& operation, const std::string& node_id);

/// Removes a node that is drained or down. `approve` comes before a machine that is up leaves.
void leave_swarm(Operation& operation, const std::string& node_id, const Operation::Approval& approve);

}  // namespace applying
}  // namespace cli
