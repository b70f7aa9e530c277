#pragma once
// Compares the nodes of a running Swarm with those of its spec.
#include <string>
#include <vector>

#include "planner/analysis/drift/drift.hpp"
#include "planner/analysis/drift/match_nodes.hpp"

namespace planner::drift {

/// A pool that scales and does not say which nodes are its own: any worker may be one.
bool some_pool_is_open(const model::Topology& planned);

/// In the order of the dump, absent nodes last.
std::vector<Difference> node_differences(const model::Topology& planned, const live::Swarm& dump,
                                         const MatchedNodes& matched, const Commands& commands);

}  // namespace planner::drift
