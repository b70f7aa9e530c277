#pragma once
// Makes a layout of a running Swarm, so that every command can judge it like the layout of a spec.
#include <map>
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/base/model/service.hpp"
#include "planner/base/yaml/yaml_value.hpp"
#include "planner/input/live/places.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::live {

/// `places` has a location for each node of the dump. Nodes without one are in a place of level node, which is no
/// failure domain. Nodes are in the order of their places, then by name, whatever the order of the dump.
model::Cluster make_cluster(const Swarm& dump, const Places& places);

/// For each node the name that docker takes for it: the host name if no other node has it and every shell takes it as
/// it is; else the id.
std::vector<std::string> node_names(const Swarm& dump);

/// Maps the IDs of the nodes to those of the layout that have their names.
std::map<std::string, model::NodeIndex> nodes_by_id(const Swarm& dump, const model::Topology& topology);

/// That name of the manager that leads; empty if the dump does not say it.
std::string leader_of(const Swarm& dump);

/// The dump has tasks, and none of them is on a node that is up: no forecast can tell which will start.
bool nothing_runs(const Swarm& dump);

// The services of a running Swarm in the model's terms, and where their tasks run.

/// A constraint on node.id as one on the name of that node; an id that no node has matches none. Others stay.
std::string by_host_name(const std::string& text, const Swarm& dump, const std::vector<std::string>& names);

/// In the order of the dump. Constraints and preferences are those of the running service, so no role is assumed.
/// A layout knows nodes by their `names`, so a constraint on node.id becomes one on node.hostname.
std::vector<model::Service> services_of(const Swarm& dump, const std::vector<std::string>& names);

/// Definitions as in a stack file, with the subnets that the networks have.
std::vector<yaml::YamlField> networks_of(const Swarm& dump);

}  // namespace planner::live
