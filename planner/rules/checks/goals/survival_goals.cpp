// Goals on the losses that the managers and the application must survive.
#include <fmt/format.h>

#include "planner/analysis/application/part_words.hpp"
#include "planner/analysis/capacity/capacity_words.hpp"
#include "planner/analysis/quorum/impossible.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/data_quorum_words.hpp"
#include "planner/rules/wording/goal_results.hpp"
#include "planner/rules/wording/part_findings.hpp"
#include "planner/rules/wording/placement_fix.hpp"
#include "planner/rules/wording/worker_words.hpp"

// Reports a loss that [goals] requires the application to survive, but after which a part stops or is not known to
// work.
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

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings = findings_of(facts);
  for (const model::SurvivalGoal& goal : facts.cluster.goals.application)
    if (const auto lost = loss_of_all_workers(facts, goal); lost && !may_grow_without(facts, *lost))
      findings.push_back(no_worker_left(facts, goal, *lost));
  return findings;
}

}  // namespace planner::rules::application_goal_missed

namespace planner::rules::capacity_goal_missed {
namespace {

text::Finding unproved(const capacity::CapacityGoalJudged& judged, std::string_view goal) {
  return {
      .message = {fmt::format("{} could not be decided", goal),
                  judged.worst
                      ? fmt::format(
                            "after the loss of {} the search found neither a placement nor a proof that there is none",
                            text::enumerate(text::domain_names(judged.worst->lost)))
                      : "there are too many losses to check"},
      .help = "leave more room, or ask for fewer domains at once"};
}

text::Finding unknown_sizes(const model::Cluster& cluster, const capacity::Capacity& capacity, std::string_view goal) {
  if (!capacity.reserves)
    return {
        .message = capacity.limited ? fmt::format("{} was judged by ports and max_per_node alone: {}", goal,
                                                  capacity::unreserved_words(cluster))
                                    : fmt::format("{} proves nothing: {}, so any node takes any number of tasks", goal,
                                                  capacity::unreserved_words(cluster)),
        .help = "set reserve = { cpus = 0.5, memory = \"512MiB\" } on each service, with the amounts that it needs"};
  return {.message = {fmt::format("{} could not be judged", goal),
                      fmt::format("{} {} reserved, but the spec gives no size for some node that may be used",
                                  text::enumerate(capacity.unsized), capacity.unsized.size() == 1 ? "is" : "are")},
          .help = "give every node its size, such as [defaults] workers = { cpus = 8, memory = \"32GiB\" }"};
}

}  // namespace

std::vector<text::Finding> check(const JudgedStack& judged) {
  std::vector<text::Finding> findings;
  const capacity::Capacity& capacity = judged.capacity;
  for (std::size_t i = 0; i < capacity.goals.size(); ++i) {
    const capacity::CapacityGoalJudged& goal = capacity.goals[i];
    const std::string words =
        fmt::format("the goal of room for every task after the loss of {}", text::counted(goal.count, goal.level));
    text::Finding finding{};
    if (!goal.met) {
      finding.message = {fmt::format("{} is missed", words),
                         fmt::format("without {} {}", text::enumerate(text::domain_names(goal.worst->lost)),
                                     capacity::bottlenecks_words(*goal.worst))};
      finding.help = capacity::capacity_cure(judged.layout, *goal.worst);
    } else if (!goal.proved) {
      finding = unproved(goal, words);
    } else if (!capacity.judged()) {
      finding = unknown_sizes(judged.layout, capacity, words);
    } else {
      continue;
    }
    finding.where = judged.layout.goals.capacity[i].where;
    finding.services = {judged.stack.services.front().name};
    if (!goal.met) finding.services = goal.worst->bottlenecks.front().services;
    if (goal.worst && goal.worst->lost.size() == 1) finding.place = goal.worst->lost.front();
    findings.push_back(std::move(finding));
  }
  return findings;
}

}  // namespace planner::rules::capacity_goal_missed

namespace planner::rules::goal_not_checked {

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

}  // namespace planner::rules::goal_not_checked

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

}  // namespace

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

}  // namespace planner::rules::impossible_goal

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

}  // namespace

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

}  // namespace planner::rules::survival_goal_missed
