#pragma once
// Models the external database and the file storage for the failure analysis, from the tables [database] and [storage]
// of the user's TOML spec. Each becomes a Part: one thing that the application needs, with the locations of its copies
// and the number that must survive. Both functions add hosts for those copies to `application`. If the spec lacks the
// table, they return a part that is marked as absent.
//
// `cluster` is the parsed input (nodes, services and settings). `application` is built from it, and lists the parts and
// the hosts on which they may run.
#include "planner/analysis/application/application.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::application {

Part database_part(const model::Cluster& cluster, Application& application);
Part storage_part(const model::Cluster& cluster, const stackfile::Stack& stack, Application& application);

/// Returns what [storage] leaves on the disks of the nodes: "files", "builds" and "deployments", or some of them.
std::vector<std::string> local_uses_of(const model::Storage& storage);

/// Returns true if a service of a Swarm has a volume that may hold those files. They are then judged with it.
bool keeps_files_in_volumes(const model::Cluster& cluster, const stackfile::Stack& stack);

}  // namespace planner::application
