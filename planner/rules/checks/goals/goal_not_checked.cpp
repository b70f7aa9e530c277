// Reports a goal that the spec states, but that swarmplan could not check.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/rules/wording/goal_results.hpp"

namespace planner::rules::goal_not_checked {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  for (const GoalResult& result : goal_results(facts))
    if (result.state == GoalState::not_checked && !result.fix.empty())
      findings.push_back({.severity = text::Severity::error,
                          .message = fmt::format("the goal {} is not checked, because {}", result.name, result.why),
                          .where = result.where,
                          .help = result.fix});
  return findings;
}

}  // namespace

extern const RulePage page;  // goal_not_checked.md

extern const Rule rule{
    .name = "goal-not-checked",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::goal_not_checked
