#pragma once
// Finds services that may form a cluster of a product that swarmplan does not know. Nothing says how many of their
// tasks must be up, so the analysis must not assume that any one replica is enough. Each such group is recorded as a
// model::DataQuorum, a group of replicating servers, with the flag `suspected`. A NamedService is a Swarm service with
// its host name and the name of its stack, and `services` lists all that are analysed.
#include <span>
#include <vector>

#include "planner/base/model/data_quorum.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// Returns true if the service is not a data store and looks like a web application: clients reach it over HTTP, it
/// uses a database, or its mounts have names such as "uploads".
bool is_web_application(const model::Service& service);

/// Appends a suspected quorum for each service with several tasks, and for numbered services with the same image (db1,
/// db2), if they keep data or name each other as hosts. Services that are already in `quorums` are skipped. `data` is
/// built from the stack's volume definitions, and says which mounts keep data. `on_each_host` means that every host
/// runs the whole stack without Swarm, so that every service has several tasks.
void suspect_clusters(std::span<const NamedService> services, const stackfile::DataPlaces& data, bool on_each_host,
                      std::vector<model::DataQuorum>& quorums);

}  // namespace planner::systems
