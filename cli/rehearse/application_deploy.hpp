#pragma once
// This file deploys the user's stack files in a rehearsal, which is a test Swarm of real Docker engines on this
// machine. First `docker stack deploy` reads the files while no node accepts tasks. Then each service is created again
// from the ServiceSpec that Docker made, with the changes that isolate it from the real machine. `context` holds the
// test Swarm's configuration and its Docker engines, one for each node.
#include <map>
#include <string>
#include <vector>

#include "cli/rehearse/rehearsal_context.hpp"
#include "planner/commands/drills/service_spec.hpp"

namespace cli {
inline namespace rehearse {

struct DeployedApplication {
  /// `refusal` explains why Docker refused a stack, in one sentence followed by Docker's output. The text is empty on
  /// success.
  std::string refusal;
  /// `services` maps the name of each service to its ServiceSpec, as JSON of the Engine API.
  std::map<std::string, std::string> services = {};
  /// The mounts of the services need these paths on every node.
  std::vector<planner::drills::NodePath> paths = {};
};

/// Deploys all stacks of `context` without waiting for their tasks, and reports each change to the services as a note.
/// Throws Error.
DeployedApplication deploy_application(RehearsalContext& context);

/// Sets the number of replicas without waiting for the tasks. Throws Error.
void scale_service(RehearsalContext& context, const std::string& name, int replicas);

/// Returns the number of replicas with which the service was deployed, or 0 for a global service or a job.
int replicas_of(const DeployedApplication& deployed, const std::string& name);

/// Removes a service and creates it again, without waiting for its tasks. Throws Error.
void recreate_service(RehearsalContext& context, const DeployedApplication& deployed, const std::string& name);

/// Removes all services with all their data and creates them again, without waiting for the tasks. Throws Error.
void deploy_again(RehearsalContext& context, const DeployedApplication& deployed);

}  // namespace rehearse
}  // namespace cli
