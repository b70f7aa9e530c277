#pragma once
// Changes single nodes of a layout that is complete.
#include <set>
#include <string>

#include "planner/base/model/cluster.hpp"

namespace planner::model {

/// Gives each of these nodes a pool of its own. Nodes keep their numbers, and pools do not.
void separate_nodes(Topology& topology, const std::set<NodeIndex>& nodes);

/// Adds the label, or replaces its value.
void set_label(Labels& labels, const std::string& key, const std::string& value);

/// Adds a node with a pool of its own, as the first of the pool's place. `domains` are the declared ones that hold it.
void insert_node(Cluster& cluster, const std::string& name, Pool pool, const std::vector<DomainIndex>& domains);

/// The name with its last number raised, or with a number added, until it is not taken.
std::string next_name(std::string name, const std::set<std::string>& taken);

}  // namespace planner::model
