// report: prints what the layout survives.
#include <algorithm>

#include "cli/commands.hpp"
#include "cli/console/colours.hpp"
#include "cli/judged_input.hpp"
#include "cli/lint_steps.hpp"
#include "planner/commands/lint/lint.hpp"
#include "planner/commands/pipeline/plan.hpp"

namespace cli {
namespace {

/// The same input for `lint`. Several stack files without a stack name are one deployment.
planner::lint::LintInput lint_input_of(const JudgedInput& input) {
  planner::lint::LintInput asked{.as_saved = input.as_saved};
  if (input.stacks.empty() || input.layout.name != input.stacks.front().name) asked.order.push_back(input.layout.name);
  const bool merged = std::ranges::count(input.stacks, "", &planner::model::GivenStack::stack) > 1;
  for (const planner::model::GivenStack& file : input.stacks)
    if (file.stack.empty())
      (merged ? asked.merged : asked.order).push_back(file.name);
    else
      planner::lint::files_of_stack(asked.stacks, file.stack).push_back(file.name);
  return asked;
}

/// A report counts the findings of all default rules, whatever [lint] says.
bool has_lint_settings(planner::lint::LintInput input, const planner::text::Sources& sources, Streams& streams) {
  LintArguments plain;
  plain.quiet = true;
  try {
    const LintSettings settings = read_settings(plain, sources, input, streams);
    return !settings.choices.empty() || settings.config_invalid;
  } catch (const Error&) {  // there is a file, and it cannot be read
    return true;
  }
}

ExitCode print_report(const JudgedInput& input, const ReportArguments& arguments, Streams& streams) {
  planner::text::Sources read;
  const bool details = arguments.details && (arguments.format == "text" || arguments.format == "markdown");
  const std::string emitter = "report-" + arguments.format + (details ? "-details" : "");
  planner::model::InputFiles files = input.files(read, arguments.variables, arguments.places, arguments.root);
  planner::lint::LintInput asked = lint_input_of(input);
  asked.fixes = arguments.format == "json" || arguments.format == "html";  // the others only count those findings
  if (has_lint_settings(asked, read, streams)) files.typed.lint = " --no-config";
  // A copy, because `files` adds to the original.
  const planner::text::Sources named = input.stacks.empty() ? planner::text::Sources() : read;
  const auto lint_stacks = [&]() -> std::vector<planner::text::Finding> {
    if (input.stacks.empty()) return {};
    planner::model::InputFiles of_lint = files;
    of_lint.stacks.clear();
    return planner::lint::lint(named, asked, of_lint).findings;
  };
  const planner::pipeline::Printed printed =
      planner::pipeline::print(input.layout.text, input.layout.name, emitter, files, arguments.within,
                               streams.columns_out.value_or(planner::text::kPageWidth), lint_stacks);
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
