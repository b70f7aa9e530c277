#pragma once
// Writes the commands that stop all services which may use some data, before that data moves.
#include <set>
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::report {

/// Returns the name that a service has in the Swarm, such as "shop_db" or "STACK_db".
std::string running_name(const model::Cluster& cluster, const std::string& service);

/// Stops the services `movers`, and all that may be clients of the services `stores`, and waits for that. Swarm cannot
/// scale a global service, so such a service is removed. `skipped` names the services that must not be stopped, or that
/// do not run yet.
std::vector<std::string> stop_commands(const model::Cluster& cluster, const stackfile::Stack& stack,
                                       const std::set<std::string>& stores, const std::set<std::string>& movers,
                                       const std::set<std::string>& skipped);

}  // namespace planner::report
