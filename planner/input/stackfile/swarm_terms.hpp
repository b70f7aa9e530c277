#pragma once
// Converts a service to Swarm's terms, in which the services of a dump already are. The scheduler, the capacity and
// `drift` read only these terms.
#include <string>
#include <vector>

#include "planner/input/stackfile/placement_constraints.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::stackfile {

/// The spec's part: roles and architectures become constraints, and preferences name the labels that nodes have.
model::Service with_placement(model::Service service, const SwarmNodes& nodes);

/// The networks of a service in a stack file. A part has the name of its whole service as an alias on each.
std::vector<model::Attachment> attachments_of(const model::Service& service);

/// The client's part: objects get their names in the Swarm, a command line is split into words, and defaults are
/// written out.
model::Service as_deployed(const Stack& stack, model::Service service);

/// A number with a variable that the analysis depends on.
struct DeployTimeValue {
  std::string key;      // "deploy.replicas", "deploy.resources.reservations.cpus"
  std::string written;  // "${CPUS:-2}"
  std::string assumed;  // the default of the variable; empty if there is none
  text::SourceRange where;
};

/// Those among replicas, max_replicas_per_node and the reservations.
std::vector<DeployTimeValue> deploy_time_values(const model::Service& service);

}  // namespace planner::stackfile
