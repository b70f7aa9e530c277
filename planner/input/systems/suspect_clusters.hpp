#pragma once
// Finds services that may be a cluster of an unknown system.
#include <span>
#include <vector>

#include "planner/base/model/data_quorum.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// Clients reach it over HTTP, it uses a database, or its mounts have the names of a web application's files.
bool is_web_application(const model::Service& service);

/// Adds a suspected quorum for each service with several tasks, and for numbered services of one image, if they keep
/// data or name each other. Leaves out the members of `quorums`. With `on_each_host` every service has several tasks.
void suspect_clusters(std::span<const NamedService> services, const stackfile::DataPlaces& data, bool on_each_host,
                      std::vector<model::DataQuorum>& quorums);

}  // namespace planner::systems
