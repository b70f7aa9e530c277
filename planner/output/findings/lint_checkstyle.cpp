// Checkstyle's XML, which most CI servers and many editors read: https://checkstyle.org/report_issue.html
#include <fmt/format.h>

#include "planner/output/findings/lint_formats.hpp"
#include "planner/output/languages/languages.hpp"

namespace planner::findings {

Xml emit_lint_checkstyle(const LintOutput& output) {
  Xml text = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<checkstyle version=\"4.3\">\n";
  const std::string* file = nullptr;
  for (const text::Finding& finding : output.findings) {
    if (file == nullptr || *file != finding.file) {
      text += Xml("{}  <file name=\"{}\">\n", file == nullptr ? Xml() : "  </file>\n", finding.file);
      file = &finding.file;
    }
    text += Xml("    <error line=\"{}\" column=\"{}\" severity=\"{}\" message=\"{}\" source=\"swarmplan.{}\"/>\n",
                finding.where.line, finding.where.column, text::name_of(finding.severity), message_and_help(finding),
                finding.rule);
  }
  return text + (file == nullptr ? Xml() : "  </file>\n") + "</checkstyle>\n";
}

}  // namespace planner::findings
