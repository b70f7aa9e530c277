// The output of `lint --format json`.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "planner/output/findings/lint_formats.hpp"
#include "planner/output/languages/json_text.hpp"
#include "planner/output/report/report_json.hpp"

namespace planner::findings {

JsonText emit_lint_json(std::span<const text::Finding> findings, int allowed) {
  Json list = Json::array();
  for (const text::Finding& finding : findings) list.push_back(report::json_finding(finding));
  Json summary = Json::object();
  for (const text::Severity severity : {text::Severity::error, text::Severity::warning, text::Severity::info})
    summary[std::string(text::name_of(severity))] = std::ranges::count(findings, severity, &text::Finding::severity);
  summary["allowed"] = allowed;
  const Json json = {{"findings", std::move(list)}, {"summary", std::move(summary)}};
  return json_text(json) + "\n";
}

}  // namespace planner::findings
