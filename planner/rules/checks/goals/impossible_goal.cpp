// A survival goal that no distribution of managers over the declared places can reach.
#include <fmt/format.h>

#include "planner/analysis/quorum/impossible.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::impossible_goal {
namespace {

std::string too_few_places(const quorum::Impossible& why) {
  return fmt::format("to survive the loss of {}, the managers must be in at least {}, but the layout has only {}",
                     text::counted(why.lost, why.level), text::counted(why.needed_domains, why.level), why.domains);
}

std::string too_few_managers(const quorum::Impossible& why) {
  std::vector<std::string> losses;
  if (why.lost > 0) losses.push_back(text::counted(why.lost, why.level));
  if (why.nodes > 0) losses.push_back(text::counted(why.nodes, "node"));
  const std::string where = why.domains > 0 ? fmt::format(" over {}", text::counted(why.domains, why.level)) : "";
  return fmt::format(
      "to survive the loss of {} at once, at least {} managers are needed, spread evenly{}, but max_managers allows {}",
      text::enumerate(losses), why.needed_managers, where, why.allowed_managers);
}

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.quorum) return findings;
  for (const model::SurvivalGoal& goal : facts.cluster.goals.survive) {
    const std::optional<quorum::Impossible> why = quorum::impossible_because(facts.cluster, goal);
    if (!why) continue;
    const bool places = why->needed_domains > 0;
    findings.push_back(
        {.message = {"no distribution of managers can reach this goal",
                     places ? too_few_places(*why) : too_few_managers(*why)},
         .where = goal.where,
         .help = places ? fmt::format("add {} with a manager in each, or lower the goal",
                                      text::counted(why->needed_domains - why->domains, why->level))
                        : fmt::format("raise max_managers to {}, or lower the goal", why->needed_managers)});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // impossible_goal.md

extern const Rule rule{
    .name = "impossible-goal",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::impossible_goal
