// Turns the arguments of `deploy` and the user's files into its request, and lets Docker's client convert the stacks.
#pragma once

#include <vector>

#include "cli/arguments/arguments.hpp"
#include "cli/console/streams.hpp"
#include "cli/docker/engine.hpp"
#include "cli/docker/recorder.hpp"
#include "planner/operations/deploy/request.hpp"

namespace cli {

struct DeployInput {
  planner::deploy::Request request;
  std::vector<ClientRun> runs = {};        // one for each stack of the request
  std::vector<std::string> managers = {};  // those of the spec, as values of DOCKER_HOST
};

/// Throws Error with exit code 2 for invalid arguments or an invalid spec.
DeployInput read_deploy_input(const DeployArguments& arguments, Streams& streams);

/// Adds the services and objects of the stacks that the deploy needs. Throws Error with exit code 2 if the client
/// rejects one that is to be deployed.
void convert_stacks(DeployInput& input, Engine& engine, Streams& streams);

}  // namespace cli
