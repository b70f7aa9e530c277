#pragma once
// Recognises side services, which an application can work without, so that their failure does not count as an outage.
// These are jobs, which run once like a database migration, and tools, such as monitoring and backups. A NamedService
// is a Swarm service with its host name and the name of its stack, and `services` lists all that are analysed.
#include <set>
#include <span>
#include <string>
#include <vector>

#include "planner/base/model/service_role.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// Returns true if the service's labels, or VIRTUAL_HOST for nginx-proxy, tell a reverse proxy to route requests to it.
/// `proxy` is the last component of the proxy's image name, such as "traefik".
bool asks_for_requests(const model::Service& service, const std::string& proxy);

/// Sets ServiceRole::optional for the jobs and tools, and ServiceRole::makes_backups for backup tools. `roles[i]`
/// describes what `services[i]` does in the application, and must already say whether the service is a proxy, is a data
/// store or publishes ports.
void mark_side_services(std::span<const NamedService> services, std::vector<model::ServiceRole>& roles);

/// Returns the names of the services that look like jobs if nothing restarts them, as is the default of Compose.
std::set<std::string> jobs_without_restart(std::span<const model::Service> services);

/// Sets ServiceRole::agent. The roles must have their `uses` and `routes`.
void mark_agents(std::span<const NamedService> services, std::vector<model::ServiceRole>& roles);

}  // namespace planner::systems
