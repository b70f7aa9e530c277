// report: prints what the layout survives, or what changed since an earlier report, or makes the edits of its advice.
#include <filesystem>

#include "cli/commands/commands.hpp"
#include "cli/commands/fail_on.hpp"
#include "cli/commands/lint_steps.hpp"
#include "cli/commands/report_fixes.hpp"
#include "cli/commands/stacks_in_folder.hpp"
#include "cli/console/colours.hpp"
#include "cli/docker/ask_swarm.hpp"
#include "cli/files/input_text.hpp"
#include "cli/files/judged_input.hpp"
#include "planner/commands/comparison/report_changes.hpp"
#include "planner/commands/pipeline/plan.hpp"
#include "planner/output/report/story/story.hpp"

namespace cli {
namespace {

planner::comparison::ReportSummary read_earlier_report(const ReportArguments& arguments, Streams& streams) {
  if (arguments.format == "html")
    throw Error(ExitCode::bad_input, Message("--against prints text, json or markdown, and not html"));
  planner::comparison::SummaryReading reading = planner::comparison::read_report(read_text(arguments.against, streams));
  if (!reading.summary)
    throw Error(ExitCode::bad_input,
                Message("{}: --against needs the output of `swarmplan report --format json`, but {}",
                        shown_name(arguments.against), reading.error));
  return std::move(*reading.summary);
}

/// Returns whether nothing got worse.
bool print_changes(const planner::comparison::ReportSummary& earlier, const std::string& report,
                   const ReportArguments& arguments, Streams& streams) {
  const std::optional<planner::comparison::ReportSummary> now = planner::comparison::read_report(report).summary;
  if (!now)
    throw Error(ExitCode::bad_input,
                Message("the Swarm has no leader, so there is nothing to compare; run `swarmplan report` without "
                        "--against for the steps to take"));
  if (now->services_unread)
    throw Error(ExitCode::bad_input,
                Message("the compose files have errors, so their services cannot be compared; `swarmplan lint` shows "
                        "the errors"));
  const planner::comparison::ReportChanges changes = planner::comparison::compare_reports(earlier, *now);
  const int columns = streams.columns_out.value_or(planner::text::kPageWidth);
  const std::string earlier_name = std::filesystem::path(arguments.against).filename().string();
  print(streams, planner::comparison::print_changes(changes, earlier_name, arguments.format, columns),
        arguments.format == "text" ? Look::report : Look::plain);
  return !changes.worse();
}

ExitCode print_report(const JudgedInput& input, const ReportArguments& arguments, Streams& streams) {
  std::optional<planner::comparison::ReportSummary> earlier;
  if (!arguments.against.empty()) earlier = read_earlier_report(arguments, streams);
  planner::text::Sources read;
  const bool details = arguments.details && (arguments.format == "text" || arguments.format == "markdown");
  const std::string emitter = earlier ? "report-json" : "report-" + arguments.format + (details ? "-details" : "");
  planner::model::InputFiles files = input.files(read, arguments.variables, arguments.places, arguments.root);
  if (has_lint_settings(input.layout.name, read, streams, files.read)) files.typed.lint = " --no-config";
  const planner::pipeline::Printed printed =
      planner::pipeline::print(input.layout.text, input.layout.name, emitter, files, arguments.within,
                               streams.columns_out.value_or(planner::text::kPageWidth));
  if (!printed.valid) return report_invalid(printed.findings, read, streams);
  if (earlier && !print_changes(*earlier, printed.content, arguments, streams)) return ExitCode::check_failed;
  const auto by_findings = [&] {
    return exit_code_with_settings(printed.findings, arguments.fail_on, input.layout.name, read, files.read, streams);
  };
  if (earlier) return by_findings();
  if (arguments.quiet)
    print(streams, planner::report::split_off_result(printed.content).result, Look::report);
  else if (arguments.format == "text")
    print(streams, printed.content, Look::report);
  else
    print(streams, printed.content);
  tell_of_merged_applications(printed.findings, streams);
  return printed.lacks_services ? ExitCode::bad_input : by_findings();
}

void check_options(const ReportArguments& arguments) {
  if (arguments.quiet && arguments.format != "text")
    throw Error(ExitCode::bad_input, Message("--quiet prints one line of text, and not {}", arguments.format));
  if ((!arguments.only.empty() || !arguments.allowed.empty() || arguments.unsafe) && !arguments.fix && !arguments.diff)
    throw Error(ExitCode::bad_input,
                Message("{} chooses edits, so it needs --fix or --diff", arguments.unsafe         ? "--unsafe"
                                                                         : arguments.only.empty() ? "--allow"
                                                                                                  : "--only"));
  if ((arguments.fix || arguments.diff) && !arguments.against.empty())
    throw Error(ExitCode::bad_input, Message("--against only compares, so it cannot be used with --fix or --diff"));
  if (arguments.diff && (arguments.format != "text" || arguments.details || arguments.quiet))
    throw Error(ExitCode::bad_input,
                Message("--diff prints a patch, so it cannot be used with --format, --details or --quiet"));
}

}  // namespace

ExitCode command(const ReportArguments& given, Streams& streams) {
  check_options(given);
  ReportArguments arguments = given;
  const std::string folder = replace_folder_by_stacks(arguments, streams);
  if (arguments.fix) undo_interrupted_fixes(arguments, streams);
  try {
    JudgedInput input = read_judged_input(arguments.spec, arguments.swarm, arguments.root, streams);
    input.typed.folder = folder;
    input.stacks_guessed = arguments.swarm.stacks.size() > given.swarm.stacks.size();
    if (arguments.diff) return print_report_fixes(input, arguments, streams);
    ReportArguments asked = arguments;
    if (const std::optional<ExitCode> code = asked.fix ? make_report_fixes(input, asked, streams) : std::nullopt)
      return *code;
    return print_report(input, asked, streams);
  } catch (const QuorumLost& lost) {
    print_report({{"swarm", lost.said}}, arguments, streams);
    return lost.exit_code;
  }
}

}  // namespace cli
