#pragma once
// Compares the nodes and the services of a running Swarm with those of its spec.
#include <string>
#include <vector>

#include "planner/analysis/drift/drift.hpp"
#include "planner/analysis/drift/match_nodes.hpp"

namespace planner::drift {

/// A pool that scales and does not say which nodes are its own: any worker may be one.
bool some_pool_is_open(const model::Topology& planned);

/// In the order of the dump, absent nodes last.
std::vector<Difference> node_differences(const model::Topology& planned, const live::Dump& dump,
                                         const MatchedNodes& matched, const Commands& commands);

struct ServiceDifferences {
  std::vector<Difference> differences;
  std::vector<std::string> not_compared;
};

/// Absent services, then those whose image, number, placement or settings differ, then tasks on nodes that the plan
/// does not allow, then services of the stack that the spec does not know. `of_nodes`: the differences of nodes.
ServiceDifferences service_differences(const model::Cluster& planned, const stackfile::Stack& stack,
                                       const live::Dump& dump, const MatchedNodes& matched,
                                       const std::vector<Difference>& of_nodes, const Commands& commands);

}  // namespace planner::drift
