#include "cli/commands/deploy_input.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <map>

#include "cli/arguments/mistaken_arguments.hpp"
#include "cli/commands/spec_with_values.hpp"
#include "cli/console/colours.hpp"
#include "cli/console/patience.hpp"
#include "cli/docker/other_managers.hpp"
#include "cli/files/input_files.hpp"
#include "planner/analysis/drift/drift.hpp"
#include "planner/base/docker/names.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/operations/deploy/change_list.hpp"

namespace cli {
namespace {

using planner::deploy::RequestedStack;
using planner::pipeline::FilledStack;

planner::deploy::Problem problem_of(const planner::text::Finding& finding) {
  return {"", fmt::format("{}:{}: {}", finding.file, finding.where.line, finding.message),
          fmt::format("{}", finding.help)};
}

planner::deploy::Doubt doubt_of(const planner::pipeline::StoppingFinding& stop) {
  planner::deploy::Doubt doubt{problem_of(stop.finding), {}};
  doubt.problem.fix +=
      fmt::format("\nTo deploy it anyway, write this comment above line {}:\n# swarmplan: allow {} because REASON",
                  stop.finding.where.line, stop.finding.rule);
  for (const auto& [service, setting, when] : stop.settings) doubt.settings.push_back({service, setting, when});
  return doubt;
}

std::string without_last_newline(std::string lines) {
  if (lines.ends_with('\n')) lines.pop_back();
  return lines;
}

std::set<std::string> checked_allowances(const std::vector<std::string>& values) {
  for (const std::string& value : values) {
    const auto has_name_after = [&](std::string_view kind) { return value.starts_with(kind) && value != kind; };
    if (value != "swarm" &&
        std::ranges::none_of(std::array{"data:", "unpinned:", "down:", "job:", "new:", "network:"}, has_name_after))
      throw Error(ExitCode::bad_input,
                  fmt::format("--allow takes swarm, data:SERVICE, unpinned:SERVICE, down:SERVICE, job:SERVICE, "
                              "new:STACK or network:NAME, and not {}{}",
                              value, kIfRemoved));
  }
  return {values.begin(), values.end()};
}

planner::deploy::Request request_with_options(const DeployArguments& arguments) {
  using planner::deploy::Resolve;
  const std::string& when = arguments.resolve_image;
  planner::deploy::Request request;
  request.allowed = checked_allowances(arguments.allowed);
  if (!when.empty())
    request.resolve = when == "always" ? Resolve::always : when == "never" ? Resolve::never : Resolve::changed;
  request.prune = arguments.prune;
  request.with_registry_auth = arguments.with_registry_auth;
  request.shared = arguments.places.shared;
  return request;
}

/// Returns the command with the same inputs, for the fixes that messages offer.
std::string command_with(std::vector<std::string> words, const DeployArguments& arguments) {
  words.insert(words.begin(), {"swarmplan", "deploy"});
  for (const std::string& file : arguments.env_files) words.insert(words.end(), {"--env-file", file});
  if (!arguments.context.empty()) words.insert(words.end(), {"--context", arguments.context});
  if (arguments.with_registry_auth) words.emplace_back("--with-registry-auth");
  return planner::text::shell_command(words);
}

ClientRun client_run_of(const FilledStack& stack) {
  ClientRun run{stack.name, stack.as_written ? stack.files : std::vector<std::string>{"-"}, stack.text};
  for (std::string& entry : own_environment())
    if (const std::string name = entry.substr(0, entry.find('='));
        !stack.hidden.contains(name) && !stack.variables.contains(name))
      run.environment.push_back(std::move(entry));
  for (const auto& [name, value] : stack.variables) run.environment.push_back(name + "=" + value);
  return run;
}

void read_stack_files(const DeployArguments& arguments, DeployInput& input, Streams& streams) {
  if (arguments.words.size() != 1)
    throw Error(ExitCode::bad_input, "-c needs the name of one stack, as in: swarmplan deploy -c stack.yml shop");
  const std::string& name = arguments.words.front();
  if (!planner::docker::is_service_name(name + "_a"))
    throw Error(ExitCode::bad_input,
                fmt::format("\"{}\" cannot be the name of a stack: use letters, digits, - and _", name));
  SpecWithValues values = read_files_with_values(arguments.files, name, arguments.env_files, streams);
  add_stacks(values, input);
  std::vector<std::string> words;
  for (const std::string& file : arguments.files) words.insert(words.end(), {"-c", file});
  words.push_back(name);
  input.request.command = command_with(words, arguments);
}

void refuse_unknown_names(const planner::deploy::Request& request) {
  const std::vector<std::string> unknown = planner::deploy::unknown_names(request);
  if (unknown.empty()) return;
  std::vector<std::string> stacks;
  for (const RequestedStack& stack : request.stacks) stacks.push_back(stack.name);
  const std::string meant = planner::deploy::service_meant(request, unknown.front());
  throw Error(ExitCode::bad_input, fmt::format("{} has no stack or service \"{}\". Name {}, or a service such as {}",
                                               request.spec->file, unknown.front(), planner::text::join(stacks, " or "),
                                               meant.empty() ? "STACK_SERVICE" : meant));
}

void read_spec_and_names(const DeployArguments& arguments, DeployInput& input, Streams& streams) {
  planner::deploy::Request& request = input.request;
  std::vector<std::string> specs;
  for (const std::string& word : arguments.words)
    if (word.find_first_of("./") != std::string::npos || word == "-")
      specs.push_back(word);
    else
      request.names.insert(word);
  if (!specs.empty() && (specs.front().ends_with(".yml") || specs.front().ends_with(".yaml")))
    throw Error(
        ExitCode::bad_input,
        fmt::format("{0} is not a spec. To deploy a stack file, run: swarmplan deploy -c {0} STACK", specs.front()));
  if (specs.size() > 1)
    throw Error(ExitCode::bad_input,
                fmt::format("{} and {} both look like a spec, because they have a dot or a slash. Give one "
                            "spec, or stack files with -c",
                            specs[0], specs[1]));
  SpecWithValues values = read_spec_with_values(spec_behind_link(specs.empty() ? kDefaultSpec : specs.front()),
                                                arguments.env_files, streams);
  const planner::model::Cluster& cluster = values.report.facts.cluster;
  request.shared.insert(request.shared.end(), cluster.shared.begin(), cluster.shared.end());
  add_stacks(values, input);
  request.spec =
      planner::deploy::facts_of_spec(values.report.facts.file, values.report.facts.cluster, values.report.facts.stack);
  request.command = command_with(specs, arguments);
  request.labels_command =
      planner::drift::Commands{specs.empty() ? kDefaultSpec : specs.front(), arguments.context}.labels().words;
  input.managers = hosts_of_managers(cluster);

  refuse_unknown_names(request);
  for (std::size_t i = 0; i < request.stacks.size(); ++i)
    if (const RequestedStack& stack = request.stacks[i]; values.stacks[i].is_invalid && request.has_part_of(stack))
      throw Error(ExitCode::bad_input,
                  Message("nothing was changed, because the stack {} is invalid:\n{}", stack.name,
                          Lines{without_last_newline(planner::deploy::list_of_problems(stack.problems))}));
}

}  // namespace

void add_stacks(SpecWithValues& values, DeployInput& input) {
  const planner::rules::Facts& facts = values.report.facts;
  const std::string implied = planner::model::implied_stack(facts.cluster);
  std::map<std::string, std::vector<const planner::model::Service*>> services;
  for (const planner::model::Service& service : facts.stack.services)
    services[service.stack.empty() ? implied : service.stack].push_back(&service);
  for (FilledStack& filled : values.stacks) {
    const planner::pipeline::StopsForDeploy in_files =
        planner::pipeline::stops_for_deploy(facts, values.needs, filled, input.request.shared);
    RequestedStack stack{filled.name, filled.services_table, filled.as_written ? filled.files.back() : "", filled.after,
                         std::move(filled.read)};
    stack.stages = planner::deploy::stages_of(services[stack.name]);
    for (const planner::text::Finding& error : filled.errors) stack.problems.push_back(problem_of(error));
    for (const planner::pipeline::DefaultInUse& use : filled.defaults)
      stack.doubts.push_back({{"",
                               fmt::format("The variable {} is not set, and {}, which may set it, does not exist. With "
                                           "its default, the deploy would change what runs.",
                                           use.variable, use.env_file),
                               "Set the variable in your shell, or create the file."},
                              {{use.service, use.setting}}});
    for (const planner::pipeline::DefaultInUse& use : filled.defaults)
      stack.defaulted.push_back({use.service, use.setting});
    stack.unset_names = std::move(filled.unset_names);
    for (const planner::pipeline::StoppingFinding& stop : values.stops)
      if (stop.stack == stack.name) stack.doubts.push_back(doubt_of(stop));
    for (const planner::pipeline::StoppingFinding& stop : in_files.stops) stack.doubts.push_back(doubt_of(stop));
    for (planner::pipeline::FilledObject& object : filled.inline_objects)
      if (object.content)
        stack.contents[{object.kind, object.name}] = std::move(*object.content);
      else
        stack.lacking_variables[{object.kind, object.name}] = object.variable;
    for (const auto& [name, value] : shell_variables()) stack.values.insert(value);
    for (const planner::model::StackSource& source : facts.cluster.stacks)
      if (source.input)
        for (const auto& [name, value] : source.input->scope->known) stack.values.insert(value);
    stack.with_local_data = in_files.with_local_data;
    stack.allows_two_writers = in_files.allows_two_writers;
    stack.allows_plain_overlays = in_files.allows_plain_overlays;
    input.request.stacks.push_back(std::move(stack));
    input.runs.push_back(client_run_of(filled));
  }
}

DeployInput read_deploy_input(const DeployArguments& arguments, Streams& streams) {
  DeployInput input{request_with_options(arguments)};
  if (arguments.files.empty())
    read_spec_and_names(arguments, input, streams);
  else
    read_stack_files(arguments, input, streams);
  return input;
}

std::vector<std::optional<Outcome>> record_request(DeployInput& input,
                                                   const std::function<std::string()>& api_version) {
  std::vector<RequestedStack>& stacks = input.request.stacks;
  std::vector<std::size_t> needed;
  std::vector<ClientRun> runs;
  for (std::size_t i = 0; i < stacks.size(); ++i)
    if (stacks[i].problems.empty() && input.request.needs(stacks[i])) {
      needed.push_back(i);
      runs.push_back(input.runs[i]);
    }
  std::vector<Recording> recordings = record_stacks(runs, api_version);
  std::vector<std::optional<Outcome>> outcomes(stacks.size());
  for (std::size_t i = 0; i < needed.size(); ++i) {
    RequestedStack& stack = stacks[needed[i]];
    if (recordings[i].outcome.timed_out)
      throw Error(ExitCode::machine, "the Docker client did not finish converting the stack " + stack.name);
    std::vector<planner::deploy::Recorded> requests;
    for (const RecordedRequest& request : recordings[i].requests) requests.push_back({request.kind, request.body});
    if (recordings[i].outcome.ok()) planner::deploy::add_recorded(stack, requests);
    outcomes[needed[i]] = std::move(recordings[i].outcome);
  }
  return outcomes;
}

void convert_stacks(DeployInput& input, const std::function<std::string()>& api_version, Streams& streams) {
  const std::vector<std::optional<Outcome>> outcomes = record_request(input, api_version);
  for (std::size_t i = 0; i < outcomes.size(); ++i) {
    const RequestedStack& stack = input.request.stacks[i];
    const std::optional<Outcome>& outcome = outcomes[i];
    if (!outcome || !input.request.has_part_of(stack)) continue;
    if (!outcome->ok())
      throw Error(ExitCode::bad_input,
                  Message("nothing was changed, because Docker rejects the stack {}{}:\n{}", stack.name,
                          stack.is_converted() ? "" : fmt::format(" in {}", fmt::join(input.runs[i].files, ", ")),
                          Lines{without_last_newline(outcome->err)}));
    tell(streams, "{}", Lines{outcome->err});
  }
}

void fetch_logins(const std::vector<std::string>& images, planner::deploy::Request& request,
                  const std::string& api_version, Streams& streams) {
  if (images.empty()) return;
  std::vector<ClientRun> runs;
  for (const std::string& image : images) runs.push_back(run_for_login(image));
  std::optional<Patience> patience(std::in_place, streams, "waiting for your registry login");
  const std::vector<Recording> recordings = record_stacks(runs, [&] { return api_version; });
  patience.reset();
  for (std::size_t i = 0; i < images.size(); ++i) {
    const Outcome& outcome = recordings[i].outcome;
    if (!outcome.ok())
      tell(streams, "note: Docker could not read your login for {}: {}\n", images[i],
           Lines{outcome.timed_out ? "the credential helper did not answer" : without_last_newline(outcome.err)});
    for (const RecordedRequest& recorded : recordings[i].requests)
      planner::deploy::add_login(request, images[i], recorded.login);
  }
}

}  // namespace cli
