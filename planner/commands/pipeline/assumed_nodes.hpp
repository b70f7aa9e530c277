#pragma once
// Makes up the nodes on which stack files are judged if no layout is given.
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::pipeline {

/// Gives each global service that asks for a label the number of nodes that are taken to have it, as its replicas:
/// three, or one where the label pins a single store or a single member of a cluster.
void assume_global_tasks(std::vector<model::Service>& services);

/// Fills in the topology from the services, and says in AsWritten::assumed what that takes for granted. A variable in a
/// constraint becomes the name of a host or the value of a label.
void assume_nodes(model::Cluster& cluster);

}  // namespace planner::pipeline
