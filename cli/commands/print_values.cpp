#include "cli/commands/print_values.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "cli/commands/commands.hpp"
#include "cli/console/colours.hpp"
#include "cli/files/input_files.hpp"
#include "cli/files/input_text.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/commands/pipeline/filled_stacks.hpp"
#include "planner/commands/pipeline/plan.hpp"
#include "planner/commands/pipeline/stopping_findings.hpp"
#include "planner/output/deployment/service_files.hpp"

namespace cli {
namespace {

using planner::pipeline::FilledStack;

/// A service host has values of its own for the variables that describe a login.
void forget_login(planner::model::Variables& values, const planner::model::Variables& shell) {
  for (const char* name : {"HOME", "HOSTNAME", "LOGNAME", "PATH", "PWD", "SHELL", "USER"})
    if (shell.contains(name)) values.erase(name);
}

[[noreturn]] void refuse_values(const planner::report::Report& report, const std::string& why) {
  throw Error(ExitCode::bad_input, fmt::format("{}: {}", report.facts.file, why));
}

FilledStack file_of_hosts(const planner::report::Report& report, const std::string& name) {
  const planner::model::Cluster& cluster = report.facts.cluster;
  const bool of_edges = name == "edge.yml";
  if (!of_edges && cluster.control == planner::model::Control::centralized)
    refuse_values(report, "the layout has a Swarm, so its plan has no compose.yml");
  if (const std::string why = planner::deployment::missing_edge_yaml(cluster); of_edges && !why.empty())
    refuse_values(report, why);
  return planner::pipeline::filled_host_file(report, of_edges);
}

FilledStack stack_of_swarm(const planner::report::Report& report, const std::vector<FilledStack>& stacks) {
  const planner::model::Cluster& cluster = report.facts.cluster;
  if (cluster.control != planner::model::Control::centralized)
    refuse_values(report, "the layout has no Swarm; add --file compose.yml for the file of its service hosts");
  if (!cluster.lists_stacks()) return stacks.front();
  const planner::pipeline::ChosenStack chosen = planner::pipeline::choose_stack(cluster);
  if (chosen.source == nullptr) refuse_values(report, chosen.refusal);
  return *std::ranges::find(stacks, chosen.source->name, &FilledStack::name);
}

/// Nothing says whether a default is what runs now.
void refuse_defaults(const FilledStack& stack) {
  if (stack.defaults.empty()) return;
  std::set<std::string> names;
  for (const planner::pipeline::DefaultInUse& each : stack.defaults) names.insert(each.variable);
  throw Error(ExitCode::bad_input,
              Message("the env file {} does not exist, and it may set {}\n  fix: put the file in place, or export {}",
                      stack.defaults.front().env_file, planner::text::join({names.begin(), names.end()}, " and "),
                      names.size() == 1 ? "that variable" : "those variables"));
}

void tell_to_create(const planner::pipeline::FilledObject& object, Streams& streams) {
  const std::string name = planner::text::shell_word(object.name);
  if (object.variable.empty())
    tell(streams, "note: Docker expects the {0} {1} to exist. swarmplan deploy creates it from {0}s.{2}.content.\n",
         object.kind, name, object.key);
  else  // Unlike echo, printf adds no line break to a password.
    tell(streams,
         "note: Docker expects the {0} {1} to exist. To create it: printf %s \"${2}\" | docker {0} create {1} -\n",
         object.kind, name, object.variable);
}

}  // namespace

ExitCode print_with_values(const PrintArguments& arguments, Streams& streams) {
  if (arguments.explain) throw Error(ExitCode::bad_input, "--values and --explain exclude each other");
  const std::string file = shown_name(arguments.spec), text = read_text(arguments.spec, streams);
  const planner::model::Variables shell = shell_variables();
  planner::text::Sources read;
  planner::model::InputFiles inputs =
      input_files(read, {arguments.variables.env_files, true}, {}, bounds_of(arguments.root));
  inputs.only_stack = arguments.stack;
  if (!arguments.file.empty()) forget_login(inputs.variables.value(), shell);
  const planner::pipeline::Assessed assessed = planner::pipeline::assess_for_values(text, file, inputs);
  read[file] = text;
  if (!assessed.report) return report_invalid(assessed.errors, read, streams);
  std::vector<FilledStack> stacks;
  if (arguments.file.empty() && assessed.report->facts.cluster.control == planner::model::Control::centralized)
    stacks = planner::pipeline::filled_stacks(assessed, inputs.read, shell, planner::pipeline::Reader::docker);
  const FilledStack stack = arguments.file.empty() ? stack_of_swarm(*assessed.report, stacks)
                                                   : file_of_hosts(*assessed.report, arguments.file);
  if (!stack.errors.empty()) return report_invalid(stack.errors, read, streams);
  std::vector<planner::text::Finding> stops = planner::pipeline::stops_on_spec(assessed.report->facts, stack, stacks);
  for (const planner::pipeline::StoppingFinding& each : planner::pipeline::stopping_findings(*assessed.report))
    if (each.stack == stack.name || !arguments.file.empty()) stops.push_back(each.finding);
  stops = planner::pipeline::stops_among(stops);
  if (!stops.empty()) return report_stops(stops, read, streams);
  refuse_defaults(stack);
  print(streams, stack.text);
  streams.out.flush();
  for (const std::string& name : stack.hidden)
    if (shell.contains(name) && !shell.at(name).empty())
      tell(streams,
           "note: {0} is empty in a service, and Docker would give it the value of your shell. Run Docker "
           "with env -u {0}.\n",
           name);
  for (const planner::pipeline::FilledObject& object : stack.inline_objects) tell_to_create(object, streams);
  return ExitCode::done;
}

}  // namespace cli
