#pragma once
// Finds where a service uses its own name. Compose resolves that name to the container at once. Swarm resolves it to a
// virtual address, and only after a task has passed its health check. A task always resolves its own host name.
#include <set>
#include <string>

#include "planner/base/model/service.hpp"

namespace planner::stackfile {

/// Returns the hosts that the health check calls, also through variables of the service. They are in lower case.
std::set<std::string> hosts_in_check(const model::Service& service);

/// Returns the hosts in the command, and in the variables that are not among `shared`, as "NAME=value".
std::set<std::string> hosts_in_settings(const model::Service& service, const std::set<std::string>& shared);

/// Returns the service's name or alias if it is among `hosts`, and neither `hostname` nor `extra_hosts` gives it to
/// the task. Otherwise returns an empty string. `keys` has those keys of the service.
std::string unresolved_own_name(const model::Service& service, const yaml::YamlValue& keys,
                                const std::set<std::string>& hosts);

/// Returns the `hostname` with which a task resolves `name` to itself. Docker also writes the first label of a host
/// name into /etc/hosts, so several tasks can keep different names.
std::string hostname_for(const model::Service& service, const std::string& name);

}  // namespace planner::stackfile
