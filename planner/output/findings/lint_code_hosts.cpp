// Prints findings as GitHub annotations, as a GitLab code quality report, and as a comment on a merge request.
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "planner/base/text/path.hpp"
#include "planner/base/text/terminal_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/findings/lint_formats.hpp"
#include "planner/output/languages/json_text.hpp"
#include "planner/output/languages/markdown_text.hpp"
#include "planner/rules/joined_findings.hpp"

namespace planner::findings {
namespace {

/// Escapes text for a GitHub workflow command. In a `property`, which precedes the message, ":" and "," are special
/// too.
std::string command_text(std::string_view text, bool property) {
  std::string escaped;
  for (const char c : terminal_lines(text).text()) {
    const bool special = c == '%' || c == '\n' || (property && (c == ':' || c == ','));
    escaped += special ? fmt::format("%{:02X}", static_cast<unsigned char>(c)) : std::string(1, c);
  }
  return escaped;
}

std::string_view command_of(text::Severity severity) {
  return severity == text::Severity::info ? "notice" : text::name_of(severity);
}

std::string_view severity_of(text::Severity severity) {
  switch (severity) {
    case text::Severity::error: return "critical";
    case text::Severity::warning: return "major";
    case text::Severity::info: break;
  }
  return "info";
}

Markdown finding_row(const rules::JoinedFinding& joined) {
  const text::Finding& first = joined.first();
  Markdown where("{}:{}", first.file, first.where.line);
  Markdown what("{} ({})", rules::message_of(joined), first.rule);
  for (const auto& [finding, detail] : rules::further_positions(joined)) {
    where += Markdown(", {}:{}", finding->file, finding->where.line);
    if (!detail.empty()) what += Markdown("; also {}", detail);
  }
  return Markdown("| {} | {} | {} | {} |\n", text::name_of(first.severity), where, what,
                  rules::in_one_line(rules::fix_of(joined)));
}

}  // namespace

struct WorkflowLanguage {
  /// Escapes the value of a property.
  static std::string quote(std::string_view text) { return command_text(text, true); }
  static Workflow message(std::string_view text) { return Workflow::unchecked(command_text(text, false)); }
};

/// Prints commands that GitHub's runner reads from the log and shows next to the changed lines. The escapes follow
/// https://github.com/actions/toolkit/blob/main/packages/core/src/command.ts
Workflow emit_lint_github(const LintOutput& output) {
  Workflow text;
  for (const text::Finding& finding : output.findings)
    text += Workflow("::{} file={},line={},col={},title={}::{}\n", command_of(finding.severity),
                     text::path_from("", finding.file), finding.where.line, finding.where.column, finding.rule,
                     WorkflowLanguage::message(message_and_help(finding)));
  return text;
}

/// Prints GitLab's code quality report: https://docs.gitlab.com/ci/testing/code_quality/#code-quality-report-format
JsonText emit_lint_gitlab(const LintOutput& output) {
  Json list = Json::array();
  for (std::size_t i = 0; i < output.findings.size(); ++i) {
    const text::Finding& finding = output.findings[i];
    list.push_back(
        {{"description", message_and_help(finding)},
         {"check_name", finding.rule},
         {"fingerprint", output.fingerprints[i]},
         {"severity", severity_of(finding.severity)},
         {"location", {{"path", text::path_from("", finding.file)}, {"lines", {{"begin", finding.where.line}}}}}});
  }
  return json_text(list) + "\n";
}

/// Prints the findings as a table, for a comment on a merge request.
Markdown emit_lint_markdown(const LintOutput& output) {
  const std::vector<rules::JoinedFinding> joined = rules::join_findings(output.findings);
  const int count = static_cast<int>(joined.size());
  Markdown text("swarmplan lint: {}", count == 0 ? std::string("no findings") : text::counted(count, "finding"));
  if (output.allowed > 0) text += Markdown("; {} allowed by comments", output.allowed);
  text += "\n";
  if (count > 0) text += "\n| severity | where | finding | fix |\n|---|---|---|---|\n";
  for (const rules::JoinedFinding& each : joined) text += finding_row(each);
  return text;
}

}  // namespace planner::findings
