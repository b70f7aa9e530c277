#pragma once
// Finds services that have no node after a failure.
#include <string>
#include <vector>

#include "planner/analysis/failure/failure.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::failure {

/// Returns the names, as deployed, of the services whose constraints only nodes that are down meet.
std::vector<std::string> stranded_services(const model::Cluster& cluster, const stackfile::Stack& stack,
                                           const Failure& failure);

}  // namespace planner::failure
