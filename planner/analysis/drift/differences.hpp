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
                                         const MatchedNodes& matched, const std::string& spec);

/// A promotion, or a demotion of a manager that is up.
bool changes_role(const Difference& difference);

/// Sorts these among themselves; they must be neighbours. Returns a sentence if migrate knows a safer order.
std::string order_role_changes(std::vector<Difference>& differences, const model::Topology& planned,
                               const live::Dump& dump, const MatchedNodes& matched, const std::string& spec);

struct ServiceDifferences {
  std::vector<Difference> differences;
  std::vector<std::string> not_compared;
};

/// Absent services, then those whose image, number, placement or settings differ, then tasks on nodes that the plan
/// does not allow, then services of the stack that the spec does not know. `of_nodes`: the differences of nodes.
ServiceDifferences service_differences(const model::Cluster& planned, const stackfile::Stack& stack,
                                       const live::Dump& dump, const MatchedNodes& matched,
                                       const std::vector<Difference>& of_nodes, const std::string& spec);

/// Replaces each command that could take a service away from its local data by a sentence that says so.
void leave_data_to_operator(std::vector<Difference>& differences, const model::Cluster& planned,
                            const stackfile::Stack& stack, const live::Dump& dump, const MatchedNodes& matched);

}  // namespace planner::drift
