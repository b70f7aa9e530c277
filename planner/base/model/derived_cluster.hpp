#pragma once
// A Cluster describes the nodes and the services of a Swarm, and is read from the user's TOML description or from a
// running Swarm. These functions derive a smaller Cluster from it. Use them instead of copying single fields, so that a
// new field is not missed.
#include "planner/base/model/cluster.hpp"

namespace planner::model {

/// Returns a Cluster with the same nodes, network and failure rates, but without services, data stores or the user's
/// availability goals.
Cluster infrastructure_of(const Cluster& cluster);

/// Returns a Cluster that has only the paths on shared storage and, if the nodes are real, the versions of Docker
/// Engine. Lint rules get it if the node labels are unknown, or if swarmplan made the nodes up because the user gave
/// only stack files.
Cluster without_nodes(const Cluster& cluster);

}  // namespace planner::model
