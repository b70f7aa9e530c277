// A loss after which a task does not fit, although [goals] promises capacity for all.
#include <fmt/format.h>

#include "planner/capacity/capacity_words.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/where_of.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::capacity_goal_missed {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([goals]
capacity = { zone = 1 }

[fra]
a = { managers = 1, workers = { count = 2, cpus = 4, memory = "16GiB" } }
b = { managers = 1, workers = { count = 2, cpus = 4, memory = "16GiB" } }
c = { managers = 1, workers = { count = 2, cpus = 4, memory = "16GiB" } }

[services.api]
image    = "registry.example/api:1"
replicas = 12
reserve  = { cpus = 2, memory = "1GiB" }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([goals]
capacity = { zone = 1 }

[fra]
a = { managers = 1, workers = { count = 3, cpus = 4, memory = "16GiB" } }
b = { managers = 1, workers = { count = 3, cpus = 4, memory = "16GiB" } }
c = { managers = 1, workers = { count = 3, cpus = 4, memory = "16GiB" } }

[services.api]
image    = "registry.example/api:1"
replicas = 12
reserve  = { cpus = 2, memory = "1GiB" }
)"}};

text::Finding unproved(const capacity::CapacityGoalJudged& judged, std::string_view goal) {
  return {
      .severity = text::Severity::warning,
      .message = fmt::format(
          "{} could not be decided: {}", goal,
          judged.worst
              ? fmt::format("after the loss of {} the search found neither a placement nor a proof that there is none",
                            text::enumerate(judged.worst->lost))
              : "there are too many losses to check"),
      .help = "leave more room, or ask for fewer domains at once"};
}

text::Finding unknown_sizes(const model::Cluster& cluster, const capacity::Capacity& capacity, std::string_view goal) {
  if (!capacity.reserves)
    return {
        .severity = text::Severity::warning,
        .message = capacity.limited ? fmt::format("{} was judged by ports and max_per_node alone: {}", goal,
                                                  capacity::unreserved_words(cluster))
                                    : fmt::format("{} proves nothing: {}, so any node takes any number of tasks", goal,
                                                  capacity::unreserved_words(cluster)),
        .help = "set reserve = { cpus = 0.5, memory = \"512MiB\" } on each service, with the amounts that it needs"};
  return {.severity = text::Severity::warning,
          .message = fmt::format(
              "{} could not be judged: {} {} reserved, but the spec gives no size for some node that may be used", goal,
              text::enumerate(capacity.unsized), capacity.unsized.size() == 1 ? "is" : "are"),
          .help = "give every node its size, such as [defaults] workers = { cpus = 8, memory = \"32GiB\" }"};
}

/// In a stack file, the position of what does not fit, else of the first service; in the spec, that of the goal.
text::SourceRange position_of(const JudgedStack& judged, const capacity::CapacityGoalJudged& goal,
                              text::SourceRange in_spec) {
  if (judged.of_spec) return in_spec;
  if (!goal.met) return where_of(judged.stack, goal.worst->bottlenecks.front().services.front());
  return judged.stack.services.front().service.where;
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
      finding.message = fmt::format("{} is missed: without {} {}", words, text::enumerate(goal.worst->lost),
                                    capacity::bottlenecks_words(*goal.worst));
      finding.help = capacity::capacity_cure(*goal.worst);
    } else if (!goal.proved) {
      finding = unproved(goal, words);
    } else if (!capacity.judged()) {
      finding = unknown_sizes(judged.layout, capacity, words);
    } else {
      continue;
    }
    finding.where = position_of(judged, goal, judged.layout.goals.capacity[i].where);
    if (goal.worst && goal.worst->lost.size() == 1) finding.place = goal.worst->lost.front();
    findings.push_back(std::move(finding));
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "capacity-goal-missed",
    .severity = text::Severity::error,
    .summary = "a loss that [goals] names leaves some tasks without room",
    .why =
        "`capacity` names the losses after which every replica must still have room: on a node that the service may "
        "use, with the CPUs, memory and generic resources free that it reserves, its host ports free, and no more of "
        "its tasks than max_per_node. 12 tasks of 2 CPUs need 24; of six nodes of 4 CPUs in three zones four are left "
        "when one zone fails, and they hold 8 tasks. swarmplan checks every loss that the goal names, and losses that "
        "leave equal nodes only once. The finding is a warning where swarmplan could not decide, where no service "
        "reserves anything, and where the spec gives no size for a node that may be used.\n"
        "Sources: docs/capacity.md, https://github.com/moby/swarmkit/blob/master/manager/scheduler/filter.go",
    .fix =
        "Add as many nodes as the message says, outside the loss that it names, or larger ones; reserve less; run "
        "fewer replicas; or promise less. A service that constraints tie to one place has no room anywhere else.",
    .automatic = by_hand::kMachines,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::capacity_goal_missed
