#pragma once
// A Cluster describes the nodes and the services of a Swarm, and is read from a spec or from a running Swarm. These
// functions derive a smaller Cluster from it. Use them instead of copying single fields, so that a new field is not
// missed.
#include "planner/base/model/cluster.hpp"

namespace planner::model {

/// Returns a Cluster with the same nodes, network and failure rates, but without services, stores or goals.
Cluster infrastructure_of(const Cluster& cluster);

/// Returns what rules may know of a Cluster whose nodes were made up or have unknown labels: the paths on shared
/// storage, and the versions of Docker Engine if the nodes are real.
Cluster without_nodes(const Cluster& cluster);

}  // namespace planner::model
