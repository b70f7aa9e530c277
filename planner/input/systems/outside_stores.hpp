#pragma once
// Finds the stores (databases, caches and queues) that services connect to, as with DB_HOST=db, but that no service of
// the input provides. The application depends on such stores, and swarmplan cannot analyse them.
#include <span>
#include <string>
#include <vector>

#include "planner/base/model/service_role.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// Returns the sorted host names of the missing stores that seem to be in the Swarm. Only a name without a dot counts,
/// because no public DNS resolves it. `roles` has one entry for each service, and is used to skip the settings of
/// stores and of optional services such as tools and jobs.
std::vector<std::string> outside_stores(std::span<const NamedService> services,
                                        std::span<const model::ServiceRole> roles);

/// Works like outside_stores, but also returns domain names and IP addresses outside the Swarm.
std::vector<std::string> all_outside_stores(std::span<const NamedService> services,
                                            std::span<const model::ServiceRole> roles);

}  // namespace planner::systems
