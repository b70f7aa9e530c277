#pragma once
// Makes a layout of a running Swarm, so that every command can judge it like the layout of a spec.
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/input/live/dump.hpp"
#include "planner/input/live/places.hpp"

namespace planner::live {

/// `places` has a location for each node of the dump. Nodes without one are in a place of level node, which is no
/// failure domain. Nodes are in the order of their places, then by name, whatever the order of the dump.
model::Cluster make_cluster(const Dump& dump, const Places& places);

/// For each node the name that docker takes for it: the host name if no other node has it and every shell takes it as
/// it is; else the id.
std::vector<std::string> node_names(const Dump& dump);

/// The dump has tasks, and none of them is on a node that is up: no forecast can tell which will start.
bool nothing_runs(const Dump& dump);

}  // namespace planner::live
