// Findings as a table, for a comment on a merge request.
#include <fmt/format.h>

#include "planner/emit/lint_formats.hpp"
#include "planner/emit/markdown_text.hpp"
#include "planner/text/wording.hpp"

namespace planner::emit {

Markdown emit_lint_markdown(const LintOutput& output) {
  if (output.findings.empty()) return "swarmplan lint: no findings\n";
  Markdown text = Markdown("swarmplan lint: {}\n\n| severity | where | finding | fix |\n|---|---|---|---|\n",
                           text::counted(static_cast<int>(output.findings.size()), "finding"));
  for (const text::Finding& finding : output.findings)
    text += Markdown("| {} | {}:{} | {} ({}) | {} |\n", text::name_of(finding.severity), finding.file,
                     finding.where.line, finding.message, finding.rule, finding.help);
  return text;
}

}  // namespace planner::emit
