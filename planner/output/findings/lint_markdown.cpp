// Findings as a table, for a comment on a merge request.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/output/findings/lint_formats.hpp"
#include "planner/output/languages/markdown_text.hpp"

namespace planner::findings {

Markdown emit_lint_markdown(const LintOutput& output) {
  const int count = static_cast<int>(output.findings.size());
  Markdown text("swarmplan lint: {}", count == 0 ? std::string("no findings") : text::counted(count, "finding"));
  if (output.allowed > 0) text += Markdown("; {} allowed by comments", output.allowed);
  text += "\n";
  if (count > 0) text += "\n| severity | where | finding | fix |\n|---|---|---|---|\n";
  for (const text::Finding& finding : output.findings)
    text += Markdown("| {} | {}:{} | {} ({}) | {} |\n", text::name_of(finding.severity), finding.file,
                     finding.where.line, finding.message, finding.rule, finding.help);
  return text;
}

}  // namespace planner::findings
