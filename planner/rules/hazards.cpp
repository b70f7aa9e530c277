#include "planner/rules/hazards.hpp"

#include <algorithm>
#include <map>

#include "planner/rules/joined_findings.hpp"
#include "planner/rules/run_rules.hpp"

namespace planner::rules {
namespace {

using BearingKind = text::Bearing::Kind;

model::Condition condition_of(const Rule& rule, const text::Finding& finding, const std::string& service) {
  const bool has_own = finding.bearing.kind == BearingKind::condition && !finding.bearing.clause.empty();
  const std::string clause = has_own ? finding.bearing.clause : std::string(rule.only_if);
  const bool names_things = clause.find("{}") != std::string::npos;
  if (clause.empty() || (names_things && service.empty() && finding.bearing.things.empty()))
    return {finding.rule, "you fix what `swarmplan lint` reports as {}", {finding.rule}, {service}};
  model::Condition condition{finding.rule, clause, {}, finding.bearing.subject, finding.bearing.amount};
  if (names_things) condition.things = finding.bearing.things.empty() ? std::vector{service} : finding.bearing.things;
  return condition;
}

/// A finding that harms no particular service becomes a condition of the whole verdict.
model::Hazard hazard_of(const Rule& rule, const text::Finding& finding, const std::string& service) {
  model::Hazard hazard{finding.rule, service, rule.harm, finding.bearing.kind};
  hazard.rule_id = rule.id;
  hazard.on_route = rule.on_route;
  if (hazard.kind == BearingKind::by_severity)
    hazard.kind = finding.severity == text::Severity::error ? BearingKind::certain : BearingKind::condition;
  if (service.empty()) hazard.kind = BearingKind::condition;
  if (hazard.kind == BearingKind::condition)
    hazard.condition = condition_of(rule, finding, service);
  else
    hazard.why = finding.bearing.clause.empty() ? finding.message.without_subject() : finding.bearing.clause;
  if (finding.severity != text::Severity::info) hazard.fix = in_one_line(finding.help);
  return hazard;
}

/// A refused file only adds a condition to the verdict on the intended stack, because nothing runs until it is fixed.
/// A finding with a certain harm stops its services too.
model::Hazard refusal_of(const Rule& rule, const text::Finding& finding) {
  return {.rule = finding.rule,
          .service = "",
          .harm = model::Harm::start,
          .condition = {"deploy-refused", "you fix what `docker stack deploy` refuses ({})", {finding.rule}},
          .rule_id = rule.id};
}

}  // namespace

bool informs_evaluator(const Rule& rule) {
  return rule.harm != model::Harm::none && !rule.judged && runs_by_default(rule);
}

bool needs_written_file(const Rule& rule) { return rule.refused || rule.on_keys; }

std::vector<model::Hazard> hazards_of(std::span<const text::Finding> findings,
                                      std::span<const model::Service> services) {
  std::map<std::string_view, std::string> declared;  // A service that is split into zones has several names.
  for (const model::Service& service : services) {
    declared.emplace(service.name, service.declared_name());
    declared.emplace(service.declared_name(), service.declared_name());
  }
  std::vector<model::Hazard> hazards;
  for (const text::Finding& finding : findings) {
    const Rule& rule = *find_rule(finding.rule);
    const bool refused = rule.refused && finding.severity == text::Severity::error;
    if (refused) hazards.push_back(refusal_of(rule, finding));
    if ((refused && finding.bearing.kind != BearingKind::certain) || finding.bearing.kind == BearingKind::none)
      continue;
    const std::vector<std::string>& named = finding.bearing.services;
    for (const std::string& name : named.empty() ? std::vector{finding.place} : named) {
      const auto service = declared.find(name);
      hazards.push_back(hazard_of(rule, finding, service == declared.end() ? "" : service->second));
    }
  }
  return hazards;
}

std::vector<std::string> services_with(const stackfile::StackFile& stack, std::string_view section,
                                       std::string_view key) {
  const auto joins = [&](const model::Attachment& network) { return *network.name == key; };
  const auto mounts = [&](const model::Mount& mount) { return *mount.source == key; };
  std::vector<std::string> names;
  for (const model::Service& service : stack.services) {
    const bool joined = service.networks.empty() ? key == "default" : std::ranges::any_of(service.networks, joins);
    if (section == "networks" ? joined : std::ranges::any_of(service.volumes, mounts)) names.push_back(service.name);
  }
  return names;
}

}  // namespace planner::rules
