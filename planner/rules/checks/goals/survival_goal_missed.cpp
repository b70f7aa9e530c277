// A loss that [goals] promises to survive, but that stops the managers or a declared data quorum.
#include <fmt/format.h>

#include "planner/analysis/application/part_words.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/data_quorum_words.hpp"
#include "planner/rules/wording/placement_fix.hpp"

namespace planner::rules::survival_goal_missed {
namespace {

std::string losses_words(const model::SurvivalGoal& goal) {
  std::vector<std::string> parts;
  for (const auto& [level, count] : goal.losses) parts.push_back(text::counted(count, level));
  return text::enumerate(parts);
}

text::Finding of_data_quorum(const Facts& facts, const application::MissedGoal& missed) {
  const model::SurvivalGoal& goal = facts.cluster.goals.survive[missed.goal];
  const application::Part& part = *missed.hit.part;
  const application::Outcome& outcome = missed.hit.outcome;
  const std::string promise = fmt::format("the goal to survive the loss of {}", losses_words(goal));
  if (!outcome.stops() || !part.checked())
    return {.message = {fmt::format("{} could not be checked for {}", promise, part.id),
                        application::why_it_stops(missed.hit)},
            .where = goal.where,
            .place = part.id,
            .help = "constrain each member to one node by its host name or a label of the spec"};
  std::string fix = part_fix_words(facts, part);
  if (fix.empty())
    fix = fmt::format(
        "no such loss may take more than {} of the {} of {}: add members, spread them over more locations, or lower "
        "the goal",
        part.members.total - part.members.needs, text::counted(part.members.total, "member"), part.id);
  return {.message = {fmt::format("{} is missed", promise),
                      data_quorum_lost(part, text::enumerate(text::domain_names(missed.lost)), outcome.left,
                                       outcome.by_choice())},
          .where = goal.where,
          .place = missed.lost.size() == 1 ? missed.lost.front() : "",
          .help = std::move(fix)};
}

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  for (const application::MissedGoal& missed : facts.verdict.missed_survival)
    findings.push_back(of_data_quorum(facts, missed));
  if (!facts.quorum) return findings;
  const quorum::Quorum& quorum = *facts.quorum;
  for (std::size_t i = 0; i < quorum.goals.size(); ++i) {
    const model::SurvivalGoal& goal = facts.cluster.goals.survive[i];
    const quorum::GoalQuorum& result = quorum.goals[i];
    if (result.met && result.proved) continue;
    const std::string promise = fmt::format("the goal to survive the loss of {}", losses_words(goal));
    text::Finding finding{.where = goal.where, .place = result.witness.size() == 1 ? result.witness.front() : ""};
    if (result.met) {
      finding.message = promise +
                        " could not be proved: the domains overlap too much for the search to finish; it found no loss "
                        "that breaks the goal";
      finding.help = "ask for fewer domains at once, or declare domains that overlap less";
    } else {
      finding.message = {
          fmt::format("{} is missed", promise),
          fmt::format("losing {} leaves {} of {} managers{}, {} are needed",
                      text::enumerate(text::domain_names(result.witness)), result.left, quorum.managers,
                      result.parted ? " on the largest side, others cut off from it" : "", quorum.majority)};
      finding.help = result.parted ? fmt::format("join the sides with a link that does not pass through {}",
                                                 text::enumerate(text::domain_names(result.witness)))
                                   : managers_fix(facts);
    }
    findings.push_back(std::move(finding));
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // survival_goal_missed.md

extern const Rule rule{
    .name = "survival-goal-missed",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .in_story = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::survival_goal_missed
