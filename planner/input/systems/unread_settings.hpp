#pragma once
// Finds flags and environment variables of a clustered product, such as Kafka, that seem to affect replication or
// voting and that swarmplan does not understand. With such a setting, the product's usual rule for how many servers
// must be up may not hold, so the result is reported as uncertain.
#include <string>
#include <vector>

#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// Returns a clause for reports about the first such setting, or an empty string. The clause names the setting but
/// never its value. `system` describes the product, and `group` has the services of one cluster, each as a Member with
/// its parsed settings.
std::string setting_not_understood(const System& system, const std::vector<Member>& group);

}  // namespace planner::systems
