#include "planner/commands/lint/explain.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/output/runbook/no_leader.hpp"
#include "planner/rules/explain/explain_rule.hpp"

namespace planner::lint {

Explained explain_by_name(std::string_view rule, std::string_view format, std::optional<int> columns) {
  const bool markdown = format == "markdown";
  if (rule.empty()) return {true, markdown ? rules::rules_page() : rules::list_rules(columns)};
  if (rule == "engines")
    return {true, markdown ? rules::engines_page() : rules::list_engine_facts(columns.value_or(text::kPageWidth))};
  if (rule == rules::rule_name(rules::RuleId::quorum_lost) && !markdown)
    return {true, runbook::no_leader_steps({}, columns.value_or(text::kPageWidth))};
  if (const rules::Rule* known = rules::find_rule(rule); known != nullptr && markdown)
    return {true, rules::rule_section(*known)};
  if (std::optional<std::string> text = rules::explain(rule, columns.value_or(text::kPageWidth)))
    return {true, std::move(*text)};
  std::vector<std::string> longer;
  for (const NamedRule& named : named_rules())
    if (named.name.starts_with(std::string(rule) + "-")) longer.emplace_back(named.name);
  const std::string near = !longer.empty() ? text::join(longer, " or ") : std::string(rules::nearest_rule(rule));
  return {false,
          fmt::format("there is no rule {}{}", rule, near.empty() ? "" : fmt::format("; did you mean {}?", near))};
}

std::vector<NamedRule> named_rules() {
  std::vector<NamedRule> named;
  for (const rules::Rule* rule : rules::all_rules()) named.push_back({rule->name, rule->page.summary});
  std::ranges::sort(named, {}, &NamedRule::name);
  return named;
}

}  // namespace planner::lint
