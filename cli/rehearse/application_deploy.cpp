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
/// A manager that has just joined, or that is busy, refuses with these words for a while.
constexpr std::array kPassingRefusals{"no VNI provided", "out of sequence", "deadline exceeded"};

void run_on_manager(RehearsalContext& context, const std::vector<std::string>& arguments) {
  if (std::string refusal; !through_a_manager(context, arguments, kAnswerOfManager, refusal))
    throw Error(ExitCode::machine, fmt::format("docker {} failed: {}", fmt::join(arguments, " "), refusal));
}

/// An earlier try may have taken effect although it timed out.
bool is_done(const HttpRequest& request, const HttpReply& reply) {
  constexpr int kNotFound = 404, kExists = 409;
  return reply.ok() || (request.method == "DELETE" && reply.status == kNotFound) ||
         (request.path == "/services/create" && reply.status == kExists);
}

Json call_api(const RehearsalContext& context, const HttpRequest& request) {
  HttpReply reply;
  const auto succeeds = [&] {
    reply = ask_api(first_manager(context), request);
    return is_done(request, reply);
  };
  if (!wait_until(kAnswerOfManager, succeeds))
    throw Error(ExitCode::machine,
                Message("Docker refused {} {}: {}{}", request.method, request.path, reply.failure, Lines{reply.body}));
  return Json::parse(reply.body, nullptr, false);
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
Command deploy_command(const RehearsalContext& context, const Deployment& deployment) {
  const bool is_old = has_old_client(context);
  Command command = docker(context.programs, first_manager(context), {"stack", "deploy", "--resolve-image", "never"},
                           kAnswerOfManager);
  for (std::size_t i = 0; i < deployment.files.size(); ++i) {
    const planner::drills::DeployedFile& file = deployment.files[i];
    const std::string path = fmt::format("{}/stack-{}.yml", kHome, i);
    std::ofstream(path) << (is_old && !file.for_old_client.empty() ? file.for_old_client : file.text);
    command.argv.insert(command.argv.end(), {"-c", i == 0 ? "-" : path});
    if (i == 0) command.input_file = path;
  }
  command.argv.push_back(deployment.stack);
  command.directory = deployment.folder;
  command.environment = {"DOCKER_CONFIG=/run/rehearsal/config"};
  for (const std::string& variable : deployment.environment)
    if (std::ranges::none_of(kVariablesOfClient, [&](const char* start) { return variable.starts_with(start); }))
      command.environment.push_back(variable);
  return command;
}

/// Returns Docker's error if it refuses the stack, or an empty string on success.
std::string deploy(const RehearsalContext& context, const Deployment& deployment) {
  const Command command = deploy_command(context, deployment);
  Outcome outcome;
  const bool has_decided = wait_until(kAnswerOfManager, [&] {
    outcome = run_program(command);
    const auto says = [&](const char* words) { return outcome.err.find(words) != std::string::npos; };
    return outcome.ok() || (!outcome.timed_out && std::ranges::none_of(kPassingRefusals, says));
  });
  if (!has_decided) expect_success(outcome, "docker stack deploy");
  return outcome.ok() ? ""
                      : fmt::format("docker stack deploy refused the stack {}.\n{}", deployment.stack, outcome.err);
}

/// A stack may need a network of another, so one that is refused is tried again after the others.
std::string deploy_all(const RehearsalContext& context) {
  std::vector<Deployment> left = context.plan.application->deployments;
  if (has_old_client(context) &&
      std::ranges::any_of(left, [](const Deployment& each) { return each.files.size() > 1; }))
    context.speaker.note(
        "This old client of Docker appends the command of a later stack file to that of an earlier one. The report, "
        "like newer clients, replaces it; --engine DIR rehearses with another release.");
  std::string refusal;
  const auto is_deployed = [&](const Deployment& each) { return (refusal = deploy(context, each)).empty(); };
  while (!left.empty())
    if (std::erase_if(left, is_deployed) == 0) return refusal;
  return "";
}

std::vector<Json> take_services(const RehearsalContext& context) {
  std::vector<Json> specs;
  for (const Json& service : call_api(context, {"/services"})) {
    specs.push_back(service.at("Spec"));
    call_api(context, {"/services/" + service.at("ID").get<std::string>(), "DELETE"});
  }
  std::ranges::sort(specs, {}, [](const Json& spec) { return spec.value("Name", ""); });
  if (!wait_until(kAnswerOfManager, [&] { return call_api(context, {"/tasks"}).empty(); }))
    throw Error(ExitCode::machine, "the tasks of the first deploy are not removed");
  return specs;
}

/// Encryption needs IPsec in the kernel, and changes nothing that a drill shows.
void remove_encryption(const RehearsalContext& context, std::vector<Json>& specs) {
  for (Json network : call_api(context, {"/networks"})) {
    if (!network["Options"].is_object() || network["Options"].erase("encrypted") == 0) continue;
    const std::string id = network.at("Id");
    network["Options"].erase("com.docker.network.driver.overlay.vxlanid_list");
    network.erase("ConfigFrom");
    call_api(context, {"/networks/" + id, "DELETE"});
    const Json created = call_api(context, {"/networks/create", "POST", network.dump()});
    for (Json& spec : specs)
      for (Json& attachment : spec["TaskTemplate"]["Networks"])
        if (attachment["Target"] == id) attachment["Target"] = created.at("Id");
    context.speaker.note(fmt::format("The network {} was not encrypted.", network.value("Name", "")));
  }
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

void create_services(RehearsalContext& context, const DeployedApplication& deployed) {
  for (Engine& engine : context.engines) provide_paths(engine, context.programs, deployed.paths);
  for (const auto& [name, spec] : deployed.services) call_api(context, {"/services/create", "POST", spec});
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
  std::vector<std::string> active;
  for (const Json& node : call_api(context, {"/nodes"}))
    if (node["Spec"]["Availability"] == "active") active.push_back(node.at("ID"));
  for (const std::string& node : active) run_on_manager(context, {"node", "update", "--availability", "pause", node});
  DeployedApplication deployed{deploy_all(context)};
  if (!deployed.refusal.empty()) return deployed;

  std::vector<Json> specs = take_services(context);
  remove_encryption(context, specs);
  planner::drills::SpecChanger changer(*context.plan.application, this_machine().cpus, context.programs.folders);
  changer.change(specs);
  deployed.paths = changer.paths();
  for (const Json& spec : specs) deployed.services.emplace(spec.at("Name"), spec.dump());
  for (const std::string& note : changer.notes()) context.speaker.note(note);
  note_copies(context);

  for (const std::string& node : active) run_on_manager(context, {"node", "update", "--availability", "active", node});
  create_services(context, deployed);
  return deployed;
}

void scale_service(RehearsalContext& context, const std::string& name, int replicas) {
  run_on_manager(context, {"service", "scale", "--detach", fmt::format("{}={}", name, replicas)});
}

int replicas_of(const DeployedApplication& deployed, const std::string& name) {
  return Json::parse(deployed.services.at(name)).value(Json::json_pointer("/Mode/Replicated/Replicas"), 0);
}

void recreate_service(RehearsalContext& context, const DeployedApplication& deployed, const std::string& name) {
  call_api(context, {"/services/" + name, "DELETE"});
  call_api(context, {"/services/create", "POST", deployed.services.at(name)});
}

void deploy_again(RehearsalContext& context, const DeployedApplication& deployed) {
  for (const auto& [name, spec] : deployed.services) call_api(context, {"/services/" + name, "DELETE"});
  for (const Engine& engine : context.engines) {
    remove_all_listed(context, engine, {"container", "ls", "--all", "--quiet"});
    remove_all_listed(context, engine, {"volume", "ls", "--quiet"});
  }
  for (Engine& engine : context.engines) remove_provided_paths(engine);
  create_services(context, deployed);
}

}  // namespace rehearse
}  // namespace cli
