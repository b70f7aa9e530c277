#include "planner/rules/rule.hpp"

#include <algorithm>

namespace planner::rules {

const Rule* find_rule(std::string_view name) {
  const auto found = std::ranges::find(all_rules(), name, [](const Rule* rule) { return rule->name; });
  return found == all_rules().end() ? nullptr : *found;
}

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
