#pragma once
// Finds the parts of the application and where their members may be.
#include "planner/analysis/application/application.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::application {

/// Where the tasks of a running Swarm are taken to be.
enum class Placed { as_seen, anew };

/// Leaves out the times and the links: commands call failure::find_application. `stack` must be the cluster's own.
Application find_parts(const model::Cluster& cluster, const stackfile::Stack& stack, Placed placed = Placed::as_seen);

}  // namespace planner::application
