#include "planner/output/findings/lint_formats.hpp"

#include <algorithm>
#include <array>

#include "planner/rules/joined_findings.hpp"

namespace planner::findings {
namespace {

// GitHub's limits: 5,000 results of a SARIF run are shown (its documentation of code scanning, "SARIF results exceed
// one or more limits"); ten errors, ten warnings and ten notices of a step
// (https://github.com/actions/toolkit/blob/main/docs/problem-matchers.md).
const auto kFormats = std::to_array<LintFormat>({
    {"sarif", emit_lint_sarif, 5000, false, "GitHub"},
    {"junit", emit_lint_junit},
    {"checkstyle", emit_lint_checkstyle},
    {"github", emit_lint_github, 10, true, "GitHub"},
    {"gitlab", emit_lint_gitlab},
    {"markdown", emit_lint_markdown},
});

}  // namespace

const LintFormat* find_lint_format(std::string_view name) {
  const auto found = std::ranges::find(kFormats, name, &LintFormat::name);
  return found == kFormats.end() ? nullptr : &*found;
}

std::string message_and_help(const text::Finding& finding) {
  if (finding.help.empty()) return finding.message;
  const bool ends = finding.message.ends_with('.') || finding.message.ends_with('?');
  return finding.message + (ends ? " " : ". ") + "Fix: " + rules::in_one_line(finding.help);
}

}  // namespace planner::findings
