// A loss after which a task does not fit, although [goals] promises capacity for all.
#include <fmt/format.h>

#include "planner/analysis/capacity/capacity_words.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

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

}  // namespace

extern const RulePage page;  // capacity_goal_missed.md

extern const Rule rule{
    .name = "capacity-goal-missed",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::capacity_goal_missed
