#pragma once
// Says what the verdict on stack files assumes about variables that have no value.
#include "planner/base/model/cluster.hpp"

namespace planner::pipeline {

/// Adds to cluster.as_written. The roles of the services must be known.
void tell_open_values(model::Cluster& cluster);

}  // namespace planner::pipeline
