#pragma once
// Makes up the nodes on which stack files are judged if no layout is given.
#include "planner/base/model/cluster.hpp"

namespace planner::pipeline {

/// Fills in the topology from the services, and says in AsWritten::assumed what that takes for granted. A variable in a
/// constraint becomes the name of a host or the value of a label.
void assume_nodes(model::Cluster& cluster);

}  // namespace planner::pipeline
