#include "cli/rehearse/application_deploy.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <random>
#include <sstream>

#include "cli/console/error.hpp"
#include "cli/rehearse/estimate.hpp"
#include "cli/rehearse/machine_root.hpp"
#include "planner/base/text/wording.hpp"

namespace cli {
inline namespace rehearse {
namespace {

using planner::Json;
using planner::drills::Deployment;

constexpr int kFirstNewClient = 23;

/// These variables would make the Docker client use another engine, or fail to start.
constexpr std::array kVariablesOfClient{
    "DOCKER_HOST=", "DOCKER_CONTEXT=", "DOCKER_CONFIG=", "DOCKER_TLS", "DOCKER_CERT_PATH=", "DOCKER_API_VERSION=",
    "LD_"};

void run_on_manager(RehearsalContext& context, const std::vector<std::string>& arguments) {
  if (std::string refusal; !through_a_manager(context, arguments, kAnswerOfManager, refusal))
    throw Error(ExitCode::machine, fmt::format("docker {} failed: {}", fmt::join(arguments, " "), refusal));
}

/// An earlier try may have taken effect although it timed out.
void remove_service(const RehearsalContext& context, const std::string& name) {
  constexpr int kNotFound = 404;
  HttpReply reply;
  const auto is_removed = [&] {
    reply = ask_api(first_manager(context), {"/services/" + name, "DELETE"});
    return reply.ok() || reply.status == kNotFound;
  };
  if (!wait_until(kAnswerOfManager, is_removed))
    throw Error(ExitCode::machine, Message("Docker could not remove {}: {}{}", name, reply.failure, Lines{reply.body}));
}

/// Returns only letters and digits, which every program accepts in a password.
std::string random_value() {
  std::random_device source;
  return fmt::format("{:08x}{:08x}{:08x}{:08x}", source(), source(), source(), source());
}

void create_externals(RehearsalContext& context) {
  const std::string value_file = std::string(kHome) + "/value";
  for (const planner::drills::ExternalObject& object : context.plan.application->externals) {
    if (object.kind == "network") {
      run_on_manager(context, {"network", "create", "--driver", "overlay", "--attachable", "--", object.name});
      continue;
    }
    std::ofstream(value_file) << (object.content.empty() ? random_value() : object.content);
    const std::string file = object.file.empty() ? value_file : std::filesystem::absolute(object.file).string();
    expect_success(ask(context.programs, first_manager(context), {object.kind, "create", "--", object.name, file},
                       kAnswerOfManager),
                   fmt::format("docker {} create {}", object.kind, object.name));
  }
}

bool has_old_client(const RehearsalContext& context) {
  const Outcome version = ask(context.programs, first_manager(context), {"version", "--format", "{{.Client.Version}}"});
  return std::atoi(version.out.c_str()) < kFirstNewClient;
}

/// The first file comes through standard input, so that relative paths begin in the working directory.
ClientRun run_of(const Deployment& deployment, bool is_old_client) {
  ClientRun run{.stack = deployment.stack,
                .files = {"-"},
                .directory = deployment.folder,
                .environment = {"DOCKER_CONFIG=/run/rehearsal/config"}};
  for (std::size_t i = 0; i < deployment.files.size(); ++i) {
    const planner::drills::DeployedFile& file = deployment.files[i];
    const std::string& text = is_old_client && !file.for_old_client.empty() ? file.for_old_client : file.text;
    if (i == 0)
      run.input = text;
    else
      std::ofstream(run.files.emplace_back(fmt::format("{}/stack-{}.yml", kHome, i))) << text;
  }
  for (const std::string& variable : deployment.environment)
    if (std::ranges::none_of(kVariablesOfClient, [&](const char* start) { return variable.starts_with(start); }))
      run.environment.push_back(variable);
  return run;
}

std::vector<ConvertedStack> convert_all(const RehearsalContext& context) {
  const std::vector<Deployment>& deployments = context.plan.application->deployments;
  const bool is_old_client = has_old_client(context);
  if (is_old_client && std::ranges::any_of(deployments, [](const Deployment& each) { return each.files.size() > 1; }))
    context.speaker.note(
        "This old client of Docker appends the command of a later stack file to that of an earlier one. The report, "
        "like newer clients, replaces it; --engine DIR rehearses with another release.");
  std::vector<ConvertedStack> stacks;
  for (const Deployment& each : deployments) stacks.push_back(convert_stack(context, run_of(each, is_old_client)));
  return stacks;
}

/// Encryption needs IPsec in the kernel, and changes nothing that a drill shows.
void remove_encryption(const RehearsalContext& context, planner::deploy::Recorded& recorded) {
  Json network = Json::parse(recorded.body);
  if (!network["Options"].is_object() || network["Options"].erase("encrypted") == 0) return;
  recorded.body = network.dump();
  context.speaker.note(fmt::format("The network {} was not encrypted.", network.value("Name", "")));
}

void isolate(const RehearsalContext& context, DeployedApplication& deployed) {
  std::vector<planner::deploy::Recorded*> services;
  std::vector<Json> specs;
  for (ConvertedStack& stack : deployed.stacks)
    for (planner::deploy::Recorded& object : stack.objects) {
      if (object.kind == "network") remove_encryption(context, object);
      if (object.kind == "service") specs.push_back(Json::parse(services.emplace_back(&object)->body));
    }
  planner::drills::SpecChanger changer(*context.plan.application, this_machine().cpus, context.programs.folders);
  changer.change(specs);
  for (std::size_t i = 0; i < specs.size(); ++i) services[i]->body = specs[i].dump();
  deployed.paths = changer.paths();
  for (const std::string& note : changer.notes()) context.speaker.note(note);
}

void note_copies(const RehearsalContext& context) {
  std::vector<std::string> copied, absent;
  for (const std::string& path : context.plan.application->copied)
    (std::filesystem::exists(path) ? copied : absent).push_back(path);
  if (!copied.empty())
    context.speaker.note(
        fmt::format("These relative paths were copied to each node, which docker stack deploy does not do: {}.",
                    planner::text::enumerate(copied)));
  if (!absent.empty())
    context.speaker.note(fmt::format("These relative paths do not exist here, so they started empty: {}.",
                                     planner::text::enumerate(absent)));
}

std::string create_services(RehearsalContext& context, const DeployedApplication& deployed) {
  for (Engine& engine : context.engines) provide_paths(engine, context.programs, deployed.paths);
  return send_stacks(context, deployed.stacks);
}

void expect_sent(const std::string& refusal) {
  if (!refusal.empty()) throw Error(ExitCode::machine, Message("{}", Lines{refusal}));
}

/// `list` is a command of docker that begins with the kind of object, and prints ids.
void remove_all_listed(const RehearsalContext& context, const Engine& engine, const std::vector<std::string>& list) {
  Outcome outcome;
  const bool removed = wait_until(kAnswerOfManager, [&] {
    outcome = ask(context.programs, engine, list);
    if (outcome.out.empty()) return outcome.ok();
    std::vector<std::string> remove{list.front(), "rm", "--force"};
    std::istringstream ids(outcome.out);
    for (std::string id; ids >> id;) remove.push_back(id);
    outcome = ask(context.programs, engine, remove);
    return false;
  });
  if (!removed)
    throw Error(ExitCode::machine,
                fmt::format("a {} on {} cannot be removed: {}", list.front(), engine.name, words_of(outcome)));
}

}  // namespace

DeployedApplication deploy_application(RehearsalContext& context) {
  for (const planner::drills::RehearsedEngine& engine : context.plan.engines)
    for (const std::string& label : engine.assumed_labels)
      run_on_manager(context, {"node", "update", "--label-add", label, engine.name});
  create_externals(context);
  DeployedApplication deployed{"", convert_all(context)};
  for (const ConvertedStack& stack : deployed.stacks)
    if (!stack.refusal.empty()) return {stack.refusal};
  isolate(context, deployed);
  note_copies(context);
  deployed.refusal = create_services(context, deployed);
  return deployed;
}

void scale_service(RehearsalContext& context, const std::string& name, int replicas) {
  run_on_manager(context, {"service", "scale", "--detach", fmt::format("{}={}", name, replicas)});
}

void recreate_services(RehearsalContext& context, const DeployedApplication& deployed,
                       const std::vector<std::string>& names) {
  for (const std::string& name : names) remove_service(context, name);
  expect_sent(send_stacks(context, deployed.stacks));
}

void deploy_again(RehearsalContext& context, const DeployedApplication& deployed) {
  const planner::live::Swarm swarm = await_tasks(context);
  for (const planner::live::RunningService& service : swarm.services) remove_service(context, service.name);
  for (const Engine& engine : context.engines) {
    remove_all_listed(context, engine, {"container", "ls", "--all", "--quiet"});
    remove_all_listed(context, engine, {"volume", "ls", "--quiet"});
  }
  for (Engine& engine : context.engines) remove_provided_paths(engine);
  expect_sent(create_services(context, deployed));
}

}  // namespace rehearse
}  // namespace cli
