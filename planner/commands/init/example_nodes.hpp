#pragma once
// Writes the example nodes with which `init` starts a spec, unless a running Swarm shows the real ones.
#include <string>

#include "planner/base/model/cluster.hpp"

namespace planner::init {

/// Each text goes into a spec.
struct NodesText {
  std::string cluster_keys;  // lines of [cluster]
  std::string tables;
};

/// Returns three zones for a new Swarm, each with a manager. Without a name, the first is a placeholder too.
NodesText nodes_of_new_swarm(const std::string& first_host = "");

/// Returns one zone with three managers and three workers.
NodesText plain_nodes();

/// Returns one zone whose nodes meet the constraints, spreads and reservations of the services.
NodesText nodes_for_services(model::Cluster cluster);

/// Returns the same nodes with the settings of a new Swarm.
NodesText in_new_swarm(NodesText nodes);

}  // namespace planner::init
