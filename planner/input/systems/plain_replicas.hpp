#pragma once
// Finds database replicas without automatic failover. Such a replica holds a copy of the data, but nothing promotes it
// when its primary fails. A NamedService is a Swarm service with its host name and the name of its stack, and
// `services` lists all that are analysed.
#include <cstddef>
#include <map>
#include <span>

#include "planner/input/systems/named_hosts.hpp"

namespace planner::systems {

/// Returns a map from each plain replica, meaning one without automatic failover, to its primary. Both are indices into
/// `services`. Replicas of replicas are left out. `names` resolves host names to the same services.
std::map<std::size_t, std::size_t> find_plain_replicas(std::span<const NamedService> services,
                                                       const ServiceNames& names);

/// Returns true if the service runs a program that watches databases and promotes a standby, such as Pgpool or
/// MaxScale. If any service does, find_plain_replicas assumes that the databases have automatic failover. For Redis, it
/// looks for a Sentinel instead.
bool promotes_standbys(const NamedService& named);

}  // namespace planner::systems
