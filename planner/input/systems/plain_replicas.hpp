#pragma once
// Finds the replicas of a database that nothing promotes. They hold a copy of the data, but never take over.
#include <cstddef>
#include <map>
#include <span>

#include "planner/input/systems/named_hosts.hpp"

namespace planner::systems {

/// By the index of each such replica, that of the service which it copies.
std::map<std::size_t, std::size_t> find_plain_replicas(std::span<const NamedService> services,
                                                       const ServiceNames& names);

/// True for a program that watches databases, and promotes a standby.
bool promotes_standbys(const NamedService& named);

}  // namespace planner::systems
