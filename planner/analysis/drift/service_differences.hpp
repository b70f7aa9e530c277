#pragma once
// Compares the services of a running Swarm with those of a spec's stack.
#include <string>
#include <vector>

#include "planner/analysis/drift/drift.hpp"
#include "planner/analysis/drift/match_nodes.hpp"

namespace planner::drift {

struct ServiceDifferences {
  std::vector<Difference> differences;
  std::vector<std::string> not_compared;
};

/// Absent services, then those whose image, number, placement or settings differ, then tasks on nodes that the plan
/// does not allow, then services of the stack that the spec does not know. `of_nodes`: the differences of nodes.
ServiceDifferences service_differences(const model::Cluster& planned, const stackfile::Stack& stack,
                                       const live::Dump& dump, const MatchedNodes& matched,
                                       const std::vector<Difference>& of_nodes, const std::string& spec);

}  // namespace planner::drift
