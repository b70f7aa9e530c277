#include "planner/rules/rule.hpp"

#include <algorithm>
#include <unordered_map>

namespace planner::rules {

const Rule* find_rule(std::string_view name) {
  static const auto kByName = [] {
    std::unordered_map<std::string_view, const Rule*> rules;
    for (const Rule* rule : all_rules()) rules.emplace(rule->name, rule);
    rules.emplace("database-on-mesh", rules.at("port-misread"));  // Users have stored this name.
    return rules;
  }();
  const auto found = kByName.find(name);
  return found == kByName.end() ? nullptr : found->second;
}

RuleId id_of(const text::Finding& finding) {
  const Rule* rule = find_rule(finding.rule);
  return rule == nullptr ? RuleId::other : rule->id;
}

std::string_view rule_name(RuleId id) { return (*std::ranges::find(all_rules(), id, &Rule::id))->name; }

const RuleGroup& group_of(const Rule& rule) {
  return *std::ranges::find_if(rule_groups(), [&](const RuleGroup& group) {
    return std::ranges::find(group.rules, &rule) != group.rules.end();
  });
}

text::SourceRange where_of(const stackfile::Stack& stack, std::string_view service) {
  const auto found = std::ranges::find(stack.services, service, &model::Service::name);
  return found == stack.services.end() ? text::SourceRange{} : found->where;
}

}  // namespace planner::rules
