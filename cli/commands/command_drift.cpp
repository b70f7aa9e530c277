// drift: prints how a running Swarm differs from its spec, and the command that removes each difference.

#include "cli/commands/commands.hpp"
#include "cli/commands/deploy_input.hpp"
#include "cli/console/colours.hpp"
#include "cli/deploying/swarm_reader.hpp"
#include "cli/docker/other_managers.hpp"
#include "cli/files/input_files.hpp"
#include "cli/files/input_text.hpp"
#include "cli/files/layout_text.hpp"
#include "planner/commands/pipeline/compare_swarm.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "planner/operations/deploy/service_drift.hpp"

namespace cli {
namespace {

/// A snapshot does not show the version of the engine's API, so the client uses its own newest one.
constexpr const char* kAnyApiVersion = "1.99";

DeployInput stacks_with_values(const planner::pipeline::DriftQuestion& question, const planner::model::Variables& more,
                               planner::model::VariableNames& unset) {
  planner::model::InputFiles inputs = question.inputs;
  planner::model::Variables shell = shell_variables();
  shell.insert(more.begin(), more.end());
  inputs.variables.value().insert(more.begin(), more.end());
  std::vector<planner::text::Finding> errors;
  std::optional<SpecWithValues> values =
      spec_with_values(std::string(question.spec.text), std::string(question.spec.name), inputs, shell, errors);
  DeployInput input;
  if (!values) return input;
  for (const planner::pipeline::FilledStack& stack : values->stacks)
    unset.insert(stack.required.begin(), stack.required.end());
  add_stacks(*values, input);
  return input;
}

/// A scheduled job that looks for drift often lacks the passwords and the tag of a release. So each variable that is
/// not set gets a value by which the comparison knows it. If the stack is invalid with that, its first errors stay.
DeployInput stacks_to_compare(const planner::pipeline::DriftQuestion& question, const std::string& api_version) {
  planner::model::VariableNames unset;
  DeployInput input = stacks_with_values(question, {}, unset);
  planner::model::Variables placeholders;
  for (const std::string& name : unset) placeholders.emplace(name, planner::deploy::kUnsetValue);
  DeployInput filled = unset.empty() ? input : stacks_with_values(question, placeholders, unset);
  for (ClientRun& run : filled.runs)
    for (const auto& [name, value] : placeholders) run.environment.push_back(name + "=" + value);
  record_request(filled, [&] { return api_version; });
  for (planner::deploy::RequestedStack& stack : filled.request.stacks)
    if (const auto first = std::ranges::find(input.request.stacks, stack.name, &planner::deploy::RequestedStack::name);
        stack.is_recorded && first != input.request.stacks.end())
      *first = std::move(stack);
  return input;
}

void leave_out_services(const std::string& why, planner::drift::Drift& drift) {
  drift.not_compared.push_back("services: " + why);
  drift.lacks_services = true;
}

void compare_services(const planner::pipeline::DriftQuestion& question, const planner::model::Cluster& planned,
                      planner::live::Swarm swarm, const planner::drift::Commands& commands,
                      planner::drift::Drift& drift) {
  const bool is_snapshot = swarm.api_version.empty();
  const DeployInput input =
      has_docker() ? stacks_to_compare(question, is_snapshot ? kAnyApiVersion : swarm.api_version) : DeployInput();
  if (input.request.stacks.empty())
    return leave_out_services(has_docker() ? "the spec is invalid with the values of its variables"
                                           : "that needs the Docker client, which is not in PATH",
                              drift);
  if (is_snapshot) planner::live::parse_specs(swarm);
  planner::deploy::add_service_drift(input.request, planned, swarm, commands, drift);
}

planner::live::Swarm running_swarm(const planner::pipeline::DriftQuestion& question) {
  try {
    return read_running_swarm(question.context);
  } catch (const Error& error) {
    const planner::layout::Reading spec =
        planner::layout::read_cluster(question.spec.text, question.spec.name, question.inputs.read);
    throw with_other_managers(error, spec.cluster ? hosts_of_managers(*spec.cluster) : std::vector<SshHost>(),
                              question.context);
  }
}

}  // namespace

ExitCode command(const DriftArguments& arguments, Streams& streams) {
  const std::string spec = shown_name(arguments.spec), text = read_text(arguments.spec, streams);
  const bool is_asked = arguments.swarm.asked() && arguments.dump.empty();
  const LayoutText snapshot =
      is_asked ? LayoutText{"swarm", ""} : read_layout(arguments.dump, arguments.swarm, streams);
  planner::text::Sources read;
  planner::pipeline::DriftQuestion question{
      .spec = {spec, text},
      .snapshot = {snapshot.name, snapshot.text},
      .format = arguments.format,
      .inputs = input_files(read, {arguments.env_files, arguments.root.empty()}, {}, bounds_of(arguments.root)),
      .columns = streams.columns_out.value_or(planner::text::kPageWidth),
      .context = arguments.swarm.context};
  const std::optional<planner::live::Swarm> asked = is_asked ? std::optional(running_swarm(question)) : std::nullopt;
  if (asked) question.asked = &*asked;
  question.compare_services = [&](const auto& planned, const auto& swarm, const auto& commands, auto& drift) {
    if (arguments.root.empty()) return compare_services(question, planned, swarm, commands, drift);
    leave_out_services("that needs the Docker client, which --root cannot keep inside its folder", drift);
  };

  const planner::pipeline::DriftAnswer answer = planner::pipeline::find_drift(question);
  read[spec] = text;
  read[snapshot.name] = snapshot.text;
  if (!answer.findings.empty()) return report_invalid(answer.findings, read, streams);
  if (arguments.format == "json")
    print(streams, answer.content);
  else
    print(streams, answer.content, Look::report);
  if (answer.lacks_services) return has_docker() ? ExitCode::bad_input : ExitCode::machine;
  return exit_code_of_check(!answer.differs);
}

}  // namespace cli
