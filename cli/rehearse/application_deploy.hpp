#pragma once
// This file deploys the user's stack files in a rehearsal, which is a test Swarm of real Docker engines on this
// machine. Docker's client converts them, and the services get the changes that isolate them from the real machine.
// `context` holds the test Swarm's configuration and its Docker engines, one for each node.
#include <string>
#include <vector>

#include "cli/rehearse/stack_deploy.hpp"
#include "planner/commands/drills/service_spec.hpp"

namespace cli {
inline namespace rehearse {

struct DeployedApplication {
  /// `refusal` explains why Docker refused a stack, in one sentence followed by Docker's output. The text is empty on
  /// success.
  std::string refusal;
  std::vector<ConvertedStack> stacks = {};
  /// The mounts of the services need these paths on every node.
  std::vector<planner::drills::NodePath> paths = {};
};

/// Deploys all stacks of `context` without waiting for their tasks, and reports each change to the services as a note.
/// Throws Error.
DeployedApplication deploy_application(RehearsalContext& context);

/// Sets the number of replicas without waiting for the tasks. Throws Error.
void scale_service(RehearsalContext& context, const std::string& name, int replicas);

/// Removes these services and creates them again, without waiting for their tasks. Throws Error.
void recreate_services(RehearsalContext& context, const DeployedApplication& deployed,
                       const std::vector<std::string>& names);

/// Removes all services with all their data and creates them again, without waiting for the tasks. Throws Error.
void deploy_again(RehearsalContext& context, const DeployedApplication& deployed);

}  // namespace rehearse
}  // namespace cli
