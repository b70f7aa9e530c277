#pragma once
// Finds database replicas without automatic failover. Such a replica holds a copy of the data, but nothing promotes it
// when its primary fails. A NamedService is a Swarm service with its host name and the name of its stack, and
// `services` lists all that are analysed.
#include <cstddef>
#include <map>
#include <span>

#include "planner/input/systems/named_hosts.hpp"

namespace planner::systems {

/// Returns a map from each such replica to its primary, both as indices into `services`. `names` resolves host names to
/// the same services.
std::map<std::size_t, std::size_t> find_plain_replicas(std::span<const NamedService> services,
                                                       const ServiceNames& names);

/// Returns true if the service runs a program that watches databases and promotes a standby, such as Pgpool or
/// MaxScale.
bool promotes_standbys(const NamedService& named);

}  // namespace planner::systems
