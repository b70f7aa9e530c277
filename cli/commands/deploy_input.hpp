// Turns the arguments of `deploy` and the user's files into its request, and lets Docker's client convert the stacks.
#pragma once

#include <functional>
#include <vector>

#include "cli/arguments/arguments.hpp"
#include "cli/commands/spec_with_values.hpp"
#include "cli/console/streams.hpp"
#include "cli/docker/dial.hpp"
#include "cli/docker/recorder.hpp"
#include "planner/operations/deploy/request.hpp"

namespace cli {

struct DeployInput {
  planner::deploy::Request request;
  std::vector<ClientRun> runs = {};    // one for each stack of the request
  std::vector<SshHost> managers = {};  // those of the spec
};

/// Throws Error with exit code 2 for invalid arguments or an invalid spec.
DeployInput read_deploy_input(const DeployArguments& arguments, Streams& streams);

/// Adds the stacks to the request, and a run of the client for each.
void add_stacks(SpecWithValues& values, DeployInput& input);

/// Adds the services and objects of the stacks that the request needs. Returns the client's outcome for each stack of
/// the request, or nullopt for one that it did not get.
std::vector<std::optional<Outcome>> record_request(DeployInput& input, const std::function<std::string()>& api_version);

/// Does that for a deploy, and shows the client's warnings. Throws Error with exit code 2 if the client rejects a stack
/// that is to be deployed.
void convert_stacks(DeployInput& input, const std::function<std::string()>& api_version, Streams& streams);

/// Adds the client's logins for the registries of these images to the request.
void fetch_logins(const std::vector<std::string>& images, planner::deploy::Request& request,
                  const std::string& api_version, Streams& streams);

}  // namespace cli
