// Recognises a service that is split into zones, as zone_parts.hpp does it, in stack files and in a running Swarm.
// Docker's DNS answers a shared alias with the services that have tasks, so clients see one service.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "planner/base/model/service.hpp"

namespace planner::stackfile {

/// Returns for each service its Service::part_of, which is empty for most. Services of one stack are parts of one if
/// they share an alias on each network, and differ only in their replicas and in the values that their constraints ask
/// for. They are not if a service names one of them, because it then stops with that one.
std::vector<std::string> wholes_of(std::span<const model::Service* const> services);

}  // namespace planner::stackfile
