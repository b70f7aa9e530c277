#pragma once
// Deploys the user's own stack files. Docker's client reads them as they are, while no node takes tasks. Then each
// service is created again from what Docker has made of it, with the changes that keep it inside the rehearsal.
#include <map>
#include <string>
#include <vector>

#include "cli/rehearse/rehearsal_context.hpp"
#include "planner/commands/drills/service_spec.hpp"

namespace cli {
inline namespace rehearse {

struct DeployedApplication {
  std::string refusal;  // what Docker said if it refused a stack: a sentence, then its lines
  std::map<std::string, std::string> services = {};  // the ServiceSpec of each, by its name
  std::vector<planner::drills::NodePath> paths = {};
};

/// Does not wait for the tasks. Reports what it has changed as notes. Throws Error.
DeployedApplication deploy_application(RehearsalContext& context);

/// Does not wait for the tasks. Throws Error.
void scale_service(RehearsalContext& context, const std::string& name, int replicas);

/// As it was deployed; 0 if it is global or a job.
int replicas_of(const DeployedApplication& deployed, const std::string& name);

/// Does not wait for the tasks. Throws Error.
void recreate_service(RehearsalContext& context, const DeployedApplication& deployed, const std::string& name);

/// Removes all services and all their data, and creates them as at first. Does not wait for the tasks. Throws Error.
void deploy_again(RehearsalContext& context, const DeployedApplication& deployed);

}  // namespace rehearse
}  // namespace cli
