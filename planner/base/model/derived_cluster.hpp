#pragma once
// A Cluster describes the nodes and the services of a Swarm, and is read from the user's TOML description or from a
// running Swarm. These functions derive a smaller Cluster from it. Use them instead of copying single fields, so that a
// new field is not missed.
#include "planner/base/model/cluster.hpp"

namespace planner::model {

/// Returns a Cluster with the same nodes, network and failure rates, but without services, data stores or the user's
/// availability goals.
Cluster infrastructure_of(const Cluster& cluster);

/// Returns what lint rules may know of a Cluster whose nodes have unknown labels, or were made up because the user gave
/// only stack files: the paths on shared storage, and the versions of Docker Engine if the nodes are real.
Cluster without_nodes(const Cluster& cluster);

}  // namespace planner::model
