#include "cli/commands/fail_on.hpp"

#include "cli/commands/lint_steps.hpp"

namespace cli {

ExitCode exit_code_with_settings(std::vector<planner::text::Finding> findings, FailOn fail_on,
                                 const std::string& layout, const planner::text::Sources& sources,
                                 const planner::model::FileLookup& read, Streams& streams) {
  if (fail_on == FailOn::never) return ExitCode::done;
  LintArguments plain;
  plain.quiet = true;
  planner::lint::LintInput input{.order = {layout}};
  LintSettings settings = read_settings(plain, sources, input, streams, read);
  streams.out.flush();
  if (!settings.findings.empty()) return report_invalid(settings.findings, settings.sources, streams);

  // These commands always run the default rules.
  for (planner::lint::RuleChoice& choice : settings.choices) choice.ignore.clear();
  const bool fails_by_default = exit_code_of(findings, fail_on) != ExitCode::done;
  planner::lint::apply_settings(settings.choices, findings,
                                [](const std::string& file) { return absolute_path(file); });
  std::erase_if(findings, [&](const planner::text::Finding& finding) {
    return exit_code_of({&finding, 1}, fail_on) == ExitCode::done;
  });
  if (!findings.empty() && !fails_by_default) report_invalid(findings, sources, streams);
  return exit_code_of_check(findings.empty());
}

}  // namespace cli
