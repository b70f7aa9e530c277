// GitLab's code quality report: https://docs.gitlab.com/ci/testing/code_quality/#code-quality-report-format
#include <nlohmann/json.hpp>

#include "planner/base/text/path.hpp"
#include "planner/output/findings/lint_formats.hpp"
#include "planner/output/languages/json_text.hpp"

namespace planner::findings {
namespace {

std::string_view severity_of(text::Severity severity) {
  switch (severity) {
    case text::Severity::error: return "critical";
    case text::Severity::warning: return "major";
    case text::Severity::info: break;
  }
  return "info";
}

}  // namespace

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

}  // namespace planner::findings
