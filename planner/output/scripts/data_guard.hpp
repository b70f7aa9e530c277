// Prints the guard with which labels.sh and bootstrap.sh keep a service with its local data.
#pragma once

#include "planner/base/model/cluster.hpp"
#include "planner/output/languages/languages.hpp"

namespace planner::scripts {

/// Returns the shell functions that read the nodes and services of a Swarm, and judge where their data is.
Shell data_guard_functions();

/// Returns the lines that these functions need in the function `plan` of a script.
Shell data_guard_plan(const model::Cluster& cluster);

}  // namespace planner::scripts
