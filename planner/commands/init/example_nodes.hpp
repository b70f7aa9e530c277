#pragma once
// Writes the example nodes with which `init` starts a spec, unless a running Swarm shows the real ones.
#include "planner/commands/lint/find_stacks.hpp"

namespace planner::init {

/// Each text goes into a spec.
struct NodesText {
  std::string cluster_keys;  // lines of [cluster]
  std::string tables;
};

/// Returns three zones for a new Swarm.
NodesText nodes_of_new_swarm(bool needs_active_managers);

/// Returns one zone whose nodes meet the constraints of the stacks. `read` takes paths as `stacks` has them.
NodesText nodes_for_stacks(const std::vector<lint::StackFiles>& stacks, const model::FileLookup& read);

}  // namespace planner::init
