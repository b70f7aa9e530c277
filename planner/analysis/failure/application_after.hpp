#pragma once
// Connects the simulation of a failure (nodes that are down or drained, and links that are cut) to the `application`
// module. That module evaluates whether each part of the application, such as a service or the managers, keeps working.
// This file supplies it with the network links, Swarm's restart times and the lost hosts.
//
// `cluster` is the parsed input (nodes, services and settings), and `stack` has its services as they are deployed.
// `application` is the result of find_application for that cluster.
#include "planner/analysis/application/find_parts.hpp"
#include "planner/analysis/application/part_outcome.hpp"
#include "planner/analysis/failure/simulation.hpp"

namespace planner::failure {

/// Returns the complete model of the application: its parts, restart times and network links. `stack` must have been
/// built from `cluster`. `placed` says whether the tasks of a running Swarm stay on their nodes (`as_seen`) or may be
/// wherever a new deployment could put them (`anew`).
application::Application find_application(const model::Cluster& cluster, const stackfile::Stack& stack,
                                          application::Placed placed = application::Placed::as_seen);

/// Converts the failure to the hosts that are down or drained, with the network partition that it causes.
application::HostLoss loss_of(const model::Cluster& cluster, const application::Application& application,
                              const Failure& failure);

/// Records in `simulation`, the result of simulating the same failure, the state and the lost data of each part after
/// the failure. A survival goal of the user is marked as missed if it covers this failure and a part to which it
/// applies does not survive.
void add_application(const model::Cluster& cluster, const application::Application& application, const Failure& failure,
                     Simulation& simulation);

}  // namespace planner::failure
