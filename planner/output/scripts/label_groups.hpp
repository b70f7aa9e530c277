#pragma once
// Groups the nodes of the Swarm by their labels, so that a script names each set of labels once.
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/base/model/topology.hpp"
#include "planner/output/languages/languages.hpp"

namespace planner::scripts {

struct LabelGroup {
  model::Labels labels;                 // sorted by key
  std::vector<model::PoolIndex> pools;  // in pool order, including autoscaling pools; never empty
};

/// Returns the groups in order of first appearance. Leaves out pools outside the Swarm and empty pools.
std::vector<LabelGroup> group_by_labels(const model::Topology& topology);

/// Appends `swarm_id`, and the function `plan`, which calls those of new_nodes.sh with every set of labels and its nodes.
void append_label_plan(Shell& script, const model::Cluster& cluster);

}  // namespace planner::scripts
