#pragma once
// Writes the commands that stop all services which may use some data, before that data moves.
#include <set>
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/output/report/steps/fix_record.hpp"

namespace planner::report {

/// Returns the name that a service has in the Swarm until the next deploy, such as "shop_db" or "STACK_db". A per-zone
/// service has one name for each zone.
std::vector<std::string> running_names(const model::Cluster& cluster, const FixRecord& record,
                                       const std::string& service);

/// Stops the services `movers`, and all that may be clients of the services `stores`, and waits for that. Swarm cannot
/// scale a global service, so such a service is removed. `skipped` names the services that must not be stopped, or that
/// do not run yet.
std::vector<std::string> stop_commands(const model::Cluster& cluster, const FixRecord& record,
                                       const std::set<std::string>& stores, const std::set<std::string>& movers,
                                       const std::set<std::string>& skipped);

}  // namespace planner::report
