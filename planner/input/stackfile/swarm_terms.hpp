#pragma once
// Converts a service as the user wrote it to the form that Swarm stores and `docker service inspect` shows. The
// simulated scheduler and the capacity check read only that form, so they treat planned and
// running services alike.
#include <string>
#include <vector>

#include "planner/input/stackfile/placement_constraints.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::stackfile {

/// Converts the placement settings of swarmplan's own input format: node roles and architectures become constraints. A
/// service that runs only on workers spreads over a label such as `worker-zone` instead of `zone`, if the nodes have
/// it. `nodes` lists the roles, architectures and location labels that exist in the Swarm.
model::Service with_placement(model::Service service, const SwarmNodes& nodes);

/// Returns the networks of a service, each with its aliases, as a stack file lists them. If swarmplan has split a
/// service into one service for each zone, each of those gets the original name (Service::part_of) as an alias on every
/// network.
std::vector<model::Attachment> attachments_of(const model::Service& service);

/// Describes a number that the analysis depends on, but that a variable sets at deploy time.
struct DeployTimeValue {
  /// The key is a path such as "deploy.replicas" or "deploy.resources.reservations.cpus".
  std::string key;
  /// The file has this text, such as "${CPUS:-2}".
  std::string written;
  /// The analysis assumes this default of the variable. The text is empty if there is no default.
  std::string assumed;
  text::SourceRange where;
};

/// Returns an entry for each of replicas, max_replicas_per_node and the reservations that contains a variable.
std::vector<DeployTimeValue> deploy_time_values(const model::Service& service);

}  // namespace planner::stackfile
