#include "planner/commands/pipeline/stopping_findings.hpp"

#include <map>

#include "planner/commands/pipeline/check_stacks.hpp"
#include "planner/input/layout/read_spec.hpp"
#include "planner/rules/run_rules.hpp"

namespace planner::pipeline {
namespace {

/// A service that is split into zones is deployed under the keys of its parts.
std::vector<std::string> deployed_keys(const stackfile::Stack& stack, const text::HarmfulSetting& setting) {
  std::vector<std::string> keys;
  for (const model::Service& service : stack.services)
    if ((service.stack.empty() || service.stack == setting.stack) && service.declared_key() == setting.service)
      keys.push_back(service.key());
  if (keys.empty()) keys.push_back(setting.service);
  return keys;
}

}  // namespace

std::vector<text::Finding> stops_among(const std::vector<text::Finding>& findings) {
  std::vector<text::Finding> stops;
  for (const text::Finding& finding : findings) {
    const rules::Rule* rule = rules::find_rule(finding.rule);
    if (rule != nullptr && rule->stops_stack && finding.severity == text::Severity::error) stops.push_back(finding);
  }
  return stops;
}

std::vector<StoppingFinding> stopping_findings(const report::Report& report) {
  const rules::Facts& facts = report.facts;
  std::vector<text::Finding> findings =
      stops_among(rules::run_rules({.facts = &facts}, [](const rules::Rule& rule) { return rule.stops_stack; }));
  std::vector<rules::Allowed> allowed;
  apply_comments(facts, findings, allowed);
  layout::name_bases(facts.cluster.bases, findings);

  std::vector<StoppingFinding> stopping;
  for (const text::Finding& finding : findings) {
    std::map<std::string, std::vector<StoppedSetting>> of_stack;
    for (const text::HarmfulSetting& each : finding.settings)
      for (std::string& key : deployed_keys(facts.stack, each))
        of_stack[each.stack].push_back({std::move(key), each.path});
    for (auto& [stack, settings] : of_stack) stopping.push_back({finding, stack, std::move(settings)});
  }
  return stopping;
}

}  // namespace planner::pipeline
