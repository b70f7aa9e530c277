// stack, labels, bootstrap, machines: print one artifact, or set the labels.
#include <filesystem>

#include "cli/applying/label_run.hpp"
#include "cli/commands/applied_spec.hpp"
#include "cli/commands/commands.hpp"
#include "cli/commands/print_values.hpp"
#include "cli/console/colours.hpp"
#include "cli/deploying/swarm_reader.hpp"
#include "cli/files/input_files.hpp"
#include "cli/files/input_text.hpp"
#include "cli/process/interruption.hpp"
#include "planner/commands/pipeline/import_swarm.hpp"
#include "planner/commands/pipeline/plan.hpp"
#include "planner/commands/pipeline/stopping_findings.hpp"

namespace cli {

namespace {

ExitCode print_live_stack(const PrintArguments& arguments, Streams& streams) {
  const bool asked = arguments.spec.empty();
  const std::string file = asked ? "the running Swarm" : shown_name(arguments.spec);
  const std::string text = asked ? "" : read_text(arguments.spec, streams);
  const planner::pipeline::WrittenStack written =
      asked ? planner::pipeline::write_live_stack(read_running_swarm(arguments.context), file, arguments.from_live)
            : planner::pipeline::write_live_stack(text, file, arguments.from_live);
  if (!written.findings.empty()) return report_invalid(written.findings, {{file, text}}, streams);
  print(streams, written.content, Look::source);
  return ExitCode::done;
}

/// A printed labels.sh may be saved in any folder, so its paths begin at the working folder.
void start_at_working_folder(planner::model::InputFiles& inputs) {
  std::error_code failed;
  inputs.spec_from_plan = std::filesystem::current_path(failed).string();
  for (planner::model::GivenEnvFile& file : inputs.env_files)
    if (std::filesystem::is_regular_file(file.name, failed)) file.from_spec = file.name;
}

}  // namespace

ExitCode apply_steps(const PrintArguments& arguments, const Surroundings& around, Streams& streams) {
  const AppliedSpec spec(arguments.spec, arguments.variables, {}, arguments.root, arguments.apply, streams,
                         planner::pipeline::EnvFiles::optional);
  if (!spec.errors.empty()) return report_invalid(spec.errors, spec.read, streams);
  Operation operation(around, spec.terms, {arguments.apply.timeout.value_or(0), arguments.apply.is_dry_run}, streams);
  run_labelling(operation, streams);
  return ExitCode::done;
}

ExitCode command(const PrintArguments& arguments, Streams& streams) {
  if (arguments.apply.is_asked) {
    exit_when_interrupted("\nswarmplan: interrupted. Run the same command again to finish.\n");
    return apply_steps(arguments, real_surroundings(arguments.context, {}), streams);
  }
  if (!arguments.from_live.empty()) return print_live_stack(arguments, streams);
  if (arguments.values) return print_with_values(arguments, streams);
  const std::string file = shown_name(arguments.spec);
  const std::string text = read_text(arguments.spec, streams);
  planner::text::Sources read;
  planner::model::InputFiles inputs = input_files(read, arguments.variables, {}, bounds_of(arguments.root));
  inputs.only_stack = arguments.stack;
  if (arguments.what == "labels") start_at_working_folder(inputs);
  const planner::pipeline::Printed printed = planner::pipeline::print(
      text, file, arguments.what + "-" + (arguments.explain ? "changes" : arguments.format), inputs);
  read[file] = text;
  if (!printed.valid) return report_invalid(printed.findings, read, streams);
  if (!printed.refusal.empty()) {
    tell(streams, "swarmplan: {}\n", printed.refusal);
    return ExitCode::bad_input;
  }
  if (const auto stops = planner::pipeline::stops_among(printed.errors); !stops.empty())
    return report_stops(stops, read, streams);
  if (arguments.explain)
    print(streams, printed.content, Look::headings);
  else if (arguments.format == "json" || (arguments.what == "machines" && arguments.format != "cloud-init"))
    print(streams, printed.content);
  else
    print(streams, printed.content, Look::source);
  streams.out.flush();
  if (!printed.relabel.empty())
    tell(streams, "note: {}.\nBefore you deploy, run: swarmplan labels {} --apply\n", printed.relabel,
         arguments.spec);
  for (const std::string& line : printed.variables_note)
    tell(streams, "{}{}\n", &line == &printed.variables_note.front() ? "note: " : "", line);
  if (!printed.errors.empty()) {
    report_invalid(printed.errors, read, streams);
    tell(streams, "The stack was printed, but fix {} before you deploy it.\n",
         printed.errors.size() == 1 ? "this error" : "these errors");
  }
  return ExitCode::done;
}

}  // namespace cli
