#pragma once
// What a failure leaves of the capacity: whether its goals are met, which services have no node, and which tasks find a
// node but get no address.
#include <string>
#include <vector>

#include "planner/analysis/capacity/capacity.hpp"
#include "planner/analysis/failure/failure.hpp"
#include "planner/analysis/failure/forecast.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::failure {

struct CapacityGoalAfter {
  std::string goal;  // "capacity.zone"
  bool met = true;   // the goal does not cover this failure, or all services still fit
  capacity::CapacityAfter after;
};

/// Returns the goals that could be decided. Drained nodes count as lost, because they take no tasks. Cuts are ignored.
std::vector<CapacityGoalAfter> capacity_goals_after(const model::Cluster& cluster, const stackfile::Stack& stack,
                                                    const Failure& failure);

/// Returns the names, as deployed, of the services whose constraints only nodes that are down meet.
std::vector<std::string> stranded_services(const model::Cluster& cluster, const stackfile::Stack& stack,
                                           const Failure& failure);

/// Networks that lack addresses after the failure. Fewer tasks of the services on them run than the forecast has: its
/// counts of running tasks are corrected, those of single zones are not.
std::vector<capacity::Bottleneck> withhold_addresses(const model::Cluster& cluster, const stackfile::Stack& stack,
                                                     const Failure& failure, Forecast& forecast);

}  // namespace planner::failure
