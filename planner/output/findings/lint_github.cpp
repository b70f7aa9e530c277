// Commands that GitHub's runner reads from the log, and shows next to the lines of a change. Their escapes:
// https://github.com/actions/toolkit/blob/main/packages/core/src/command.ts
#include <fmt/format.h>

#include "planner/base/text/path.hpp"
#include "planner/base/text/terminal_text.hpp"
#include "planner/output/findings/lint_formats.hpp"

namespace planner::findings {
namespace {

/// `property`: between the commas before the text, where : and , have a meaning too.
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

}  // namespace

struct WorkflowLanguage {
  /// The value of a property.
  static std::string quote(std::string_view text) { return command_text(text, true); }
  static Workflow message(std::string_view text) { return Workflow::unchecked(command_text(text, false)); }
};

Workflow emit_lint_github(const LintOutput& output) {
  Workflow text;
  for (const text::Finding& finding : output.findings)
    text += Workflow("::{} file={},line={},col={},title={}::{}\n", command_of(finding.severity),
                     text::path_from("", finding.file), finding.where.line, finding.where.column, finding.rule,
                     WorkflowLanguage::message(message_and_help(finding)));
  return text;
}

}  // namespace planner::findings
