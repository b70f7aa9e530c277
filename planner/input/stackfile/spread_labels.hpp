#pragma once
// Labels that spread the services which may not run everywhere.
//
// Swarm gives each value of a spread label a share of the tasks, even if no node with that value may run the service.
// With three zones and `where = "node.labels.zone != fra.c"`, four tasks come out 3/1 about as often as 2/2. So that no
// value is without a node, every node gets one more label: its own zone if the service may run there, otherwise the
// nearest one where it may. It is called zone-of-SERVICE, after the first service that needs it. For zones without any
// workers see model/node_labels.hpp.
#include "planner/base/model/cluster.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::stackfile {

/// Adds these labels to the pools, and lets the services spread over them. Leaves a spread that the user wrote.
void add_spread_labels(model::Cluster& cluster);

/// Takes them away again, before the services or the nodes change.
void remove_spread_labels(model::Cluster& cluster);

/// The labels over which the stack spreads in place of a level, sorted: worker-zone, zone-of-api. They come and go with
/// changes of the spec, so nodes that were labelled for an earlier stack may lack them.
std::vector<std::string> derived_spread_labels(const model::Topology& topology, const Stack& stack);

}  // namespace planner::stackfile
