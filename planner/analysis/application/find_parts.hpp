#pragma once
// Builds the model for the failure analysis from a cluster (the parsed input, with nodes and services) and its stack
// (those services as they are deployed). The model lists the parts that the application needs, such as the managers,
// each service and the database, and the hosts on which their tasks or servers may be.
#include "planner/analysis/application/application.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::application {

/// Says where the tasks of a running Swarm are assumed to be: on the nodes that the input shows (`as_seen`), or
/// wherever a new deployment could put them (`anew`).
enum class Placed { as_seen, anew };

/// Returns the model without restart times and network links. Commands call failure::find_application, which adds both.
/// `stack` must have been built from `cluster`.
Application find_parts(const model::Cluster& cluster, const stackfile::Stack& stack, Placed placed = Placed::as_seen);

}  // namespace planner::application
