#pragma once
// Edits single nodes of a Cluster, the finished model of a Swarm, and keeps its cross-references valid. Its Topology
// lists the nodes and their places (regions, zones, racks). It stores the role and labels of nodes in pools: a pool is
// a set of identical nodes in one place.
#include <set>
#include <string>

#include "planner/base/model/cluster.hpp"

namespace planner::model {

/// Gives each of these nodes a pool of its own, so that it can be changed alone. Node indices stay valid, but pool
/// indices change.
void separate_nodes(Topology& topology, const std::set<NodeIndex>& nodes);

/// Adds the label, or replaces its value.
void set_label(Labels& labels, const std::string& key, const std::string& value);

/// Adds the node `name` with a new pool of its own. `pool` gives its place, role and labels. The node becomes the first
/// one in that place. Later nodes and pools move up by one index. The node also joins `domains`, which are failure
/// domains that the user has declared, such as a power feed.
void insert_node(Cluster& cluster, const std::string& name, Pool pool, const std::vector<DomainIndex>& domains);

/// Returns `name` if it is not taken. Otherwise raises its final number, or appends one, until the name is free:
/// "node1" becomes "node2", and "db" becomes "db-2".
std::string next_name(std::string name, const std::set<std::string>& taken);

}  // namespace planner::model
