#pragma once
// Checks the capacity that is left after a simulated failure: whether all tasks still fit, which services have no
// eligible node, and which tasks get no address on an overlay network. A capacity goal is the user's requirement that
// all services still fit after a given loss, such as that of one zone.
//
// `cluster` is the parsed input (nodes, services and settings), and `stack` has its services as they are deployed.
// `failure` says which of its nodes are down or drained, and which links are cut.
#include <string>
#include <vector>

#include "planner/analysis/capacity/capacity.hpp"
#include "planner/analysis/failure/failure.hpp"
#include "planner/analysis/failure/forecast.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::failure {

struct CapacityGoalAfter {
  std::string goal;  // The goal has a name such as "capacity.zone".
  /// The goal is met if all tasks still fit. It is also met if the failure goes beyond the loss that the goal names, as
  /// when two zones fail and the goal is about one.
  bool met = true;
  /// Says whether the tasks fit on the remaining nodes. `after.fits` is `yes` if they do. The value is the same for all
  /// goals.
  capacity::CapacityAfter after;
};

/// Returns the result of each capacity goal, or nothing if it cannot be decided whether the tasks fit. Drained nodes
/// count as lost, because they take no tasks. Cut network links are ignored.
std::vector<CapacityGoalAfter> capacity_goals_after(const model::Cluster& cluster, const stackfile::Stack& stack,
                                                    const Failure& failure);

/// Returns the names, as deployed, of the services whose eligible nodes are all down.
std::vector<std::string> stranded_services(const model::Cluster& cluster, const stackfile::Stack& stack,
                                           const Failure& failure);

/// Returns the overlay networks that have too few addresses after the failure. Also lowers the numbers of running tasks
/// that `forecast`, the result of the simulated scheduling, has for the services on those networks. Its numbers for
/// single zones are not corrected.
std::vector<capacity::Bottleneck> withhold_addresses(const model::Cluster& cluster, const stackfile::Stack& stack,
                                                     const Failure& failure, Forecast& forecast);

}  // namespace planner::failure
