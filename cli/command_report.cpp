// report: prints what the layout survives.
#include "cli/commands.hpp"
#include "cli/console/colours.hpp"
#include "cli/judged_input.hpp"
#include "planner/commands/lint/lint.hpp"
#include "planner/commands/pipeline/plan.hpp"

namespace cli {
namespace {

/// What `lint` finds in the same files. Several stack files are one deployment.
std::vector<planner::text::Finding> lint_stacks(const JudgedInput& input, const planner::text::Sources& sources,
                                                planner::model::InputFiles files) {
  planner::lint::LintInput asked;
  if (input.layout.name != input.stacks.front().name) asked.order.push_back(input.layout.name);
  for (const planner::model::GivenStack& stack : std::exchange(files.stacks, {}))
    (input.stacks.size() == 1 ? asked.order : asked.merged).push_back(stack.name);
  return planner::lint::lint(sources, asked, files).findings;
}

ExitCode print_report(const JudgedInput& input, const ReportArguments& arguments, Streams& streams) {
  planner::text::Sources read;
  const bool details = arguments.details && (arguments.format == "text" || arguments.format == "markdown");
  const std::string emitter = "report-" + arguments.format + (details ? "-details" : "");
  const planner::model::InputFiles files = input.files(read, arguments.variables, arguments.places, arguments.root);
  std::vector<planner::text::Finding> linted;
  // On a copy of `read`, because `files` adds to the original.
  if (!input.stacks.empty()) linted = lint_stacks(input, planner::text::Sources(read), files);
  const planner::pipeline::Printed printed =
      planner::pipeline::print(input.layout.text, input.layout.name, emitter, files, arguments.within,
                               streams.columns_out.value_or(planner::text::kPageWidth), std::move(linted));
  if (!printed.valid) return report_invalid(printed.findings, read, streams);
  if (arguments.format == "text")
    print(streams, printed.content, Look::report);
  else
    print(streams, printed.content);
  return exit_code_of(printed.findings, arguments.fail_on);
}

}  // namespace

ExitCode command(const ReportArguments& arguments, Streams& streams) {
  try {
    return print_report(read_judged_input(arguments.spec, arguments.swarm, streams), arguments, streams);
  } catch (const QuorumLost& lost) {
    print_report({{"swarm", lost.said}}, arguments, streams);
    return lost.exit_code;
  }
}

}  // namespace cli
