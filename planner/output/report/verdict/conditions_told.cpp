// Assigns each condition of the verdict to the sentence whose losses it affects: the one on the goals, or a later one.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/analysis/application/conditions.hpp"
#include "planner/output/report/verdict/goal_headlines.hpp"
#include "planner/output/report/verdict/verdict_sections.hpp"

namespace planner::report {
namespace {

/// A goal on the availability counts every loss.
application::LossesInQuestion losses_of_promise(const ReportContext& context) {
  const rules::Facts& facts = context.facts;
  if (facts.cluster.goals.availability) return application::all_losses(facts.cluster, facts.application);
  const bool of_application = goals_promise_application(context);
  std::vector<model::SurvivalGoal> goals;
  for (const rules::GoalResult& each : context.goals)
    if (each.survival != nullptr && each.of_application == of_application) goals.push_back(*each.survival);
  return application::losses_of_goals(facts.cluster, facts.application, goals);
}

std::vector<application::OnlyIf> worded_conditions(const ReportContext& context,
                                                   const application::LossesInQuestion& losses) {
  const model::Cluster& cluster = context.facts.cluster;
  std::vector<application::OnlyIf> conditions = application::conditions_of(cluster, context.facts.application, losses);
  for (application::OnlyIf& each : conditions)
    if (context.is_short() && losses.heartbeat && each.condition.kind == model::kHeartbeatCondition)
      each.condition.clause = fmt::format("you {}, or else {}", application::heartbeat_fix(cluster, *losses.heartbeat),
                                          application::heartbeat_harm(cluster, *losses.heartbeat));
  return conditions;
}

/// Returns true if the heartbeat that the goals need is long enough for every loss.
bool goals_settle_heartbeat(const ReportContext& context) {
  if (!goals_promise_application(context)) return false;
  const auto of_all = application::find_heartbeat_risk(context.facts.cluster, context.facts.application);
  const auto of_goals = losses_of_promise(context).heartbeat;
  return !of_all || (of_goals && of_goals->needed_s >= of_all->needed_s);
}

}  // namespace

bool has_conditions_in_headline(const ReportContext& context) {
  return is_all_clear(context) && (!context.is_short() || context.verdict.stopped.empty());
}

bool has_heartbeat_in_headline(const ReportContext& context) {
  return has_conditions_in_headline(context) || goals_settle_heartbeat(context);
}

std::vector<std::string> conditions_told(const ReportContext& context) {
  const rules::Facts& facts = context.facts;
  return application::clauses_of(worded_conditions(context, application::all_losses(facts.cluster, facts.application)));
}

std::vector<std::string> conditions_of_goals(const ReportContext& context) {
  return application::clauses_of(worded_conditions(context, losses_of_promise(context)));
}

std::vector<std::string> conditions_beyond_goals(const ReportContext& context, bool with_heartbeat) {
  application::LossesInQuestion losses = application::all_losses(context.facts.cluster, context.facts.application);
  if (!with_heartbeat || goals_settle_heartbeat(context)) losses.heartbeat.reset();
  std::vector<application::OnlyIf> conditions = worded_conditions(context, losses);
  std::set<std::pair<std::string, std::string>> told;
  if (goals_promise_application(context))
    for (const auto& [part, condition] : worded_conditions(context, losses_of_promise(context)))
      told.emplace(part, application::clause_of(condition));
  std::erase_if(conditions, [&](const application::OnlyIf& each) {
    return told.contains({each.part, application::clause_of(each.condition)});
  });
  return application::clauses_of(conditions);
}

}  // namespace planner::report
