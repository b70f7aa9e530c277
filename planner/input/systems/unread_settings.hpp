#pragma once
// Finds a setting of a member that touches replication or votes, and that the description of its system does not
// understand. The rule of the row may not hold for such a cluster.
#include <string>
#include <vector>

#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// A clause that names the setting, and never its value. Empty if there is none.
std::string setting_not_understood(const System& system, const std::vector<Member>& group);

}  // namespace planner::systems
