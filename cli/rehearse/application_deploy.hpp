#pragma once
// Deploys the user's own stack files. Docker's client reads them as they are, while no node takes tasks. Then each
// service is created again from what Docker has made of it, with the changes that keep it inside the rehearsal.
#include <string>
#include <vector>

#include "cli/rehearse/rehearsal_context.hpp"

namespace cli {
inline namespace rehearse {

struct DeployedApplication {
  std::string refusal;  // what Docker said if it refused a stack: a sentence, then its lines
  std::vector<std::pair<std::string, std::string>> services = {};  // the name and the ServiceSpec of each
};

/// Does not wait for the tasks. Reports what it has changed as notes. Throws Error.
DeployedApplication deploy_application(RehearsalContext& context);

/// Does not wait for the tasks. Throws Error.
void scale_service(RehearsalContext& context, const std::string& name, int replicas);

/// As it was deployed; 0 if it is global or a job.
int replicas_of(const DeployedApplication& deployed, const std::string& name);

/// Removes and creates again the services that cannot hold writes. Throws Error.
void restart_services_without_data(RehearsalContext& context, const DeployedApplication& deployed);

}  // namespace rehearse
}  // namespace cli
