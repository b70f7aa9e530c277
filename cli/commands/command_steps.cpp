// This file implements the commands `migrate` and `maintain`, which print steps that change a running Swarm, or take
// them.
#include "cli/applying/maintenance_run.hpp"
#include "cli/applying/migration_run.hpp"
#include "cli/commands/applied_spec.hpp"
#include "cli/commands/commands.hpp"
#include "cli/commands/default_input.hpp"
#include "cli/console/colours.hpp"
#include "cli/files/input_files.hpp"
#include "cli/files/input_text.hpp"
#include "cli/files/judged_input.hpp"
#include "cli/files/layout_text.hpp"
#include "cli/process/interruption.hpp"
#include "planner/base/docker/release.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/operations/steps/swarm_steps.hpp"

namespace cli {
namespace {

/// Returns the command line that takes the steps. `spec` may be empty.
std::string with_apply(const char* command, const std::string& spec, const LiveArguments& swarm,
                       const planner::model::PlaceLabels& places, const VariableArguments& variables = {}) {
  std::vector<std::string> words{"swarmplan", command};
  if (!spec.empty()) words.push_back(spec == "-" ? "SPEC" : spec);
  if (!swarm.context.empty()) words.insert(words.end(), {"--context", swarm.context});
  return planner::text::shell_command(words) + typed_options(places, variables) + " --apply";
}

ExitCode print_steps(const planner::pipeline::StepsAnswer& answer, const std::string& format,
                     const planner::text::Sources& read, Streams& streams) {
  if (!answer.findings.empty()) return report_invalid(answer.findings, read, streams);
  print(streams, answer.content, format == "json" ? Look::plain : Look::report);
  return exit_code_of_check(answer.complete);
}

void check_layouts(const MigrateArguments& arguments) {
  if (arguments.apply.is_asked && !arguments.to.empty())
    throw Error(ExitCode::bad_input, "--apply starts from the running Swarm, so name only the new layout");
  if (arguments.spec.empty() || arguments.to.empty() != arguments.swarm.asked())
    throw Error(ExitCode::bad_input,
                "migrate needs two layouts: swarmplan migrate FROM TO, or swarmplan migrate --live TO");
  if (arguments.spec == "-" && arguments.to == "-")
    throw Error(ExitCode::bad_input, "only one of FROM and TO can be standard input");
}

void check_work(const MaintainArguments& arguments) {
  const std::string& engine = arguments.engine;
  if (!engine.empty() && (!planner::docker::parse_releases(engine) || engine.ends_with('.') ||
                          engine.find_first_not_of("0123456789.") != std::string::npos))
    throw Error(ExitCode::bad_input,
                "--engine " + engine + ": this is not a release of Docker Engine, such as 29.10.1");
  if (!arguments.apply.is_asked) return;
  if (!arguments.swarm.parts.empty() || !arguments.swarm.stacks.empty())
    throw Error(ExitCode::bad_input, "--apply reads the services from the running Swarm, so name no stack file");
  if (arguments.apply.is_dry_run || !arguments.runs.empty()) return;
  if (!engine.empty()) throw Error(ExitCode::bad_input, "give --run a command that installs Docker Engine " + engine);
  if (!arguments.reboots) throw Error(ExitCode::bad_input, "say what to do on each node: --run COMMAND or --reboot");
}

OperationOptions options_of(const ApplyArguments& apply) {
  return {apply.timeout.value_or(0), apply.is_dry_run, apply.ready_commands};
}

template <class Command>
ExitCode apply_to_swarm(const Command& arguments, Streams& streams) {
  if (!arguments.places.hosts.empty() && arguments.places.by.empty())
    throw Error(ExitCode::bad_input, "--hosts is a pattern for host names. For a file of addresses, use --addresses");
  exit_when_interrupted(
      "\nswarmplan: interrupted. Run the same command again to finish. Until then, the nodes of the last step may stay "
      "paused or drained.\n");
  return apply_steps(arguments, real_surroundings(arguments.swarm.context, arguments.apply.ssh), streams);
}

}  // namespace

ExitCode apply_steps(const MigrateArguments& arguments, const Surroundings& around, Streams& streams) {
  check_layouts(arguments);
  const AppliedSpec target(arguments.spec, {}, arguments.places, arguments.root, arguments.apply, streams);
  if (!target.errors.empty()) return report_invalid(target.errors, target.read, streams);
  Operation operation(around, target.terms, options_of(arguments.apply), streams);
  run_migration(operation, streams);
  return ExitCode::done;
}

ExitCode apply_steps(const MaintainArguments& arguments, const Surroundings& around, Streams& streams) {
  check_work(arguments);
  const bool has_default = arguments.spec.empty() && is_file_at(kDefaultSpec);
  if (has_default) tell(streams, "reading {}\n", kDefaultSpec);
  const AppliedSpec spec(has_default ? kDefaultSpec : arguments.spec, arguments.variables, arguments.places,
                         arguments.root, arguments.apply, streams);
  if (!spec.errors.empty()) return report_invalid(spec.errors, spec.read, streams);
  Operation operation(around, spec.terms, options_of(arguments.apply), streams);
  run_maintenance(operation,
                  {arguments.engine, arguments.reboots, arguments.runs, arguments.befores, arguments.progress_file},
                  streams);
  return ExitCode::done;
}

ExitCode command(const MigrateArguments& arguments, Streams& streams) {
  check_layouts(arguments);
  if (arguments.apply.is_asked) return apply_to_swarm(arguments, streams);
  const bool live = arguments.swarm.asked();
  const std::string& target = live ? arguments.spec : arguments.to;
  const LayoutText to = read_layout(target, {}, streams);
  const LayoutText from = read_layout(live ? "" : arguments.spec, arguments.swarm, streams);
  planner::text::Sources read;
  const planner::pipeline::StepsAnswer answer =
      planner::pipeline::migrate({from.name, from.text}, {to.name, to.text},
                                 {arguments.format, with_apply("migrate", target, arguments.swarm, arguments.places),
                                  streams.columns_out.value_or(planner::text::kPageWidth)},
                                 input_files(read, {}, arguments.places, bounds_of(arguments.root)));
  read[from.name] = from.text;
  read[to.name] = to.text;
  return print_steps(answer, arguments.format, read, streams);
}

ExitCode command(const MaintainArguments& arguments, Streams& streams) {
  check_work(arguments);
  if (arguments.apply.is_asked) return apply_to_swarm(arguments, streams);
  const bool live = arguments.swarm.asked();
  planner::text::Sources read;
  std::optional<planner::pipeline::NamedText> spec;
  const std::string spec_name = shown_name(arguments.spec);
  if (live && !arguments.spec.empty()) {
    read[spec_name] = read_text(arguments.spec, streams);
    require_kind(spec_name, read[spec_name], planner::intake::Wanted::spec, "maintain --live");
    spec = {spec_name, read[spec_name]};
  }
  const JudgedInput input = read_judged_input(live ? "" : arguments.spec, arguments.swarm, arguments.root, streams);
  const bool has_spec =
      spec || planner::intake::kind_of(arguments.spec, input.layout.text) == planner::intake::FileKind::spec;
  const std::string typed =
      with_apply("maintain", has_spec ? arguments.spec : "", arguments.swarm, arguments.places, arguments.variables) +
      (arguments.engine.empty() ? " --reboot" : " --engine " + arguments.engine + " --run COMMAND");
  const planner::pipeline::StepsAnswer answer =
      planner::pipeline::maintain({input.layout.name, input.layout.text}, spec, arguments.engine,
                                  {arguments.format, typed, streams.columns_out.value_or(planner::text::kPageWidth)},
                                  input.files(read, arguments.variables, arguments.places, arguments.root));
  return print_steps(answer, arguments.format, read, streams);
}

}  // namespace cli
