// SARIF 2.1.0: https://docs.oasis-open.org/sarif/sarif/v2.1.0/sarif-v2.1.0.html
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/path.hpp"
#include "planner/output/findings/lint_formats.hpp"
#include "planner/output/languages/json_text.hpp"
#include "planner/rules/explain/form_errors.hpp"
#include "planner/rules/rule.hpp"

namespace planner::findings {
namespace {

std::string_view level_of(text::Severity severity) {
  return severity == text::Severity::info ? "note" : text::name_of(severity);
}

/// Single braces are placeholders: section 3.11.5.
Json sarif_message(std::string_view text) {
  std::string doubled;
  for (const char c : text) doubled.append(c == '{' || c == '}' ? 2 : 1, c);
  return {{"text", doubled}};
}

/// GitHub requires both descriptions and the help. It allows 1,024 characters for a description, so the full one has
/// only the first paragraph.
Json rule_json(const std::string& name) {
  Json json = {{"id", name}};
  const auto add = [&](std::string_view summary, std::string_view why, std::string_view fix) {
    json["shortDescription"] = sarif_message(summary);
    json["fullDescription"] = sarif_message(why.substr(0, why.find('\n')));
    json["help"] = sarif_message(fmt::format("{}\n\nswarmplan explain {}", fix, name));
  };
  if (const rules::Rule* rule = rules::find_rule(name)) {
    add(rule->page.summary, rule->page.why, rule->page.fix);
    json["defaultConfiguration"] = {{"level", level_of(rule->severity)}};
  } else if (const rules::FormError* error = rules::find_form_error(name)) {
    add(error->summary, error->details.empty() ? error->summary : error->details, error->fix);
  }
  return json;
}

Json result_json(const text::Finding& finding, const std::string& fingerprint, int rule) {
  const Json region = {{"startLine", finding.where.line},
                       {"startColumn", finding.where.column},
                       {"endColumn", finding.where.column + finding.where.length}};
  const Json file = {{"artifactLocation", {{"uri", text::uri_of(finding.file)}}}, {"region", region}};
  return {{"ruleId", finding.rule},
          {"ruleIndex", rule},
          {"level", level_of(finding.severity)},
          {"message", sarif_message(message_and_help(finding))},
          {"locations", Json::array({{{"physicalLocation", file}}})},
          {"partialFingerprints", {{"swarmplan/v1", fingerprint}}}};
}

}  // namespace

JsonText emit_lint_sarif(const LintOutput& output) {
  std::map<std::string, int> indices;
  for (const text::Finding& finding : output.findings) indices[finding.rule] = 0;
  Json rules = Json::array();
  for (auto& [name, index] : indices) {
    index = static_cast<int>(rules.size());
    rules.push_back(rule_json(name));
  }
  Json results = Json::array();
  for (std::size_t i = 0; i < output.findings.size(); ++i)
    results.push_back(result_json(output.findings[i], output.fingerprints[i], indices[output.findings[i].rule]));
  const Json driver = {{"name", "swarmplan"}, {"version", output.version}, {"rules", std::move(rules)}};
  const Json run = {
      {"tool", {{"driver", driver}}}, {"columnKind", "unicodeCodePoints"}, {"results", std::move(results)}};
  const Json log = {
      {"$schema", "https://json.schemastore.org/sarif-2.1.0.json"}, {"version", "2.1.0"}, {"runs", Json::array({run})}};
  return json_text(log) + "\n";
}

}  // namespace planner::findings
