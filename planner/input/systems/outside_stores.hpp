#pragma once
// Finds the databases, caches and queues that services name, and that the input lacks.
#include <span>
#include <string>
#include <vector>

#include "planner/base/model/service_role.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// Their host names, sorted. Only a name without a dot counts, because no public DNS resolves it. `roles` are those of
/// the services; tools and jobs are not asked.
std::vector<std::string> outside_stores(std::span<const NamedService> services,
                                        std::span<const model::ServiceRole> roles);

/// The same, and also the hosts outside the Swarm.
std::vector<std::string> all_outside_stores(std::span<const NamedService> services,
                                            std::span<const model::ServiceRole> roles);

}  // namespace planner::systems
