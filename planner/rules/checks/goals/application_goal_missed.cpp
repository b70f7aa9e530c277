// Reports a loss that [goals] requires the application to survive, but after which a part stops or is not known to
// work.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/goal_results.hpp"
#include "planner/rules/wording/part_findings.hpp"
#include "planner/rules/wording/worker_words.hpp"

namespace planner::rules::application_goal_missed {
namespace {

std::vector<text::Finding> findings_of(const Facts& facts) {
  std::vector<text::Finding> findings;
  const PartFindings parts(facts);
  for (const application::MissedGoal& missed : facts.verdict.missed_application) {
    const model::SurvivalGoal& goal = facts.cluster.goals.application[missed.goal];
    const application::Losable worst = missed.witness.empty() ? application::Losable() : missed.witness.front();
    text::Finding& finding =
        findings.emplace_back(parts.of(missed.hit, worst, text::enumerate(text::domain_names(missed.lost))));
    finding.message =
        finding.message.after(fmt::format("the goal that the application survives the loss of {} is missed: ",
                                          text::counted(goal.losses.front().second, goal.losses.front().first)));
    if (finding.help.empty()) finding.help = "spread it over more failure domains, or lower the goal";
    finding.file.clear();
    finding.where = goal.where;
  }
  return findings;
}

text::Finding no_worker_left(const Facts& facts, const model::SurvivalGoal& goal,
                             const std::vector<std::string>& lost) {
  const std::string& level = goal.losses.front().first;
  const int count = goal.losses.front().second;
  const auto domain = std::ranges::find_if(facts.cluster.topology.domains, [&](const model::FailureDomain& each) {
    return lost.size() == 1 && each.level == level && each.id == lost.front();
  });
  const bool one = domain != facts.cluster.topology.domains.end();
  return {
      .message = {fmt::format("the goal that the application survives the loss of {} is missed",
                              text::counted(count, level)),
                  lost.empty() ? "no node runs tasks"
                               : fmt::format("losing {} leaves no worker", text::enumerate(text::domain_names(lost)))},
      .where = goal.where,
      .place = lost.size() == 1 ? lost.front() : "",
      .help = one ? workers_fix(facts, *domain)
                  : fmt::format("have workers {} at least {}, or lower the goal", level == "node" ? "on" : "in",
                                text::counted(count + 1, level))};
}

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings = findings_of(facts);
  for (const model::SurvivalGoal& goal : facts.cluster.goals.application)
    if (const auto lost = loss_of_all_workers(facts, goal); lost && !may_grow_without(facts, *lost))
      findings.push_back(no_worker_left(facts, goal, *lost));
  return findings;
}

}  // namespace

extern const RulePage page;  // application_goal_missed.md

extern const Rule rule{
    .name = "application-goal-missed",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .in_story = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::application_goal_missed
