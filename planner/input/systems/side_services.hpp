#pragma once
// Tells the services that an application may not need: jobs, which run once, and tools.
#include <span>
#include <string>
#include <vector>

#include "planner/base/model/service_role.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// True if its labels, or a variable for nginx-proxy, ask a proxy for requests. `proxy` is the last name of its image.
bool asks_for_requests(const model::Service& service, const std::string& proxy);

/// Sets `optional` of the jobs and tools. `roles` has an entry for each service, which says whether it is a proxy, a
/// store or published.
void mark_side_services(std::span<const NamedService> services, std::vector<model::ServiceRole>& roles);

}  // namespace planner::systems
