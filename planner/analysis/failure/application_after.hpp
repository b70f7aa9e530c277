#pragma once
// Gives the judge of the application the links, the times and the failures that this room knows.
#include "planner/analysis/application/find_parts.hpp"
#include "planner/analysis/application/part_outcome.hpp"
#include "planner/analysis/failure/simulation.hpp"

namespace planner::failure {

/// The parts with their times and links. `stack` must be the cluster's own.
application::Application find_application(const model::Cluster& cluster, const stackfile::Stack& stack,
                                          application::Placed placed = application::Placed::as_seen);

/// With the partition that the failure causes.
application::HostLoss loss_of(const model::Cluster& cluster, const application::Application& application,
                              const Failure& failure);

/// Fills in what the simulation says about the application, and breaks the goals that cover the loss.
void add_application(const model::Cluster& cluster, const application::Application& application, const Failure& failure,
                     Simulation& simulation);

}  // namespace planner::failure
