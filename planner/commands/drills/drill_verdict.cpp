#include "planner/commands/drills/drill_verdict.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <numeric>

#include "planner/commands/drills/application_verdict.hpp"

namespace planner::drills {
namespace {

bool within(const std::vector<TaskSpan>& spans, const std::vector<int>& counts) {
  return std::ranges::equal(spans, counts,
                            [](const TaskSpan& span, int count) { return count >= span.least && count <= span.most; });
}

int sum(const std::vector<int>& counts) { return std::accumulate(counts.begin(), counts.end(), 0); }

void compare(const std::string& service, const char* moment, const std::vector<TaskSpan>& predicted,
             const std::vector<int>& seen, std::vector<std::string>& wrong) {
  if (!within(predicted, seen))
    wrong.push_back(fmt::format("tasks of {} per zone {}: predicted {}, seen {}", service, moment,
                                spans_text(predicted), counts_text(seen)));
}

/// When a lost quorum returns, Swarm restarts the lost tasks on any node. So this compares only the number of tasks.
void compare_sums(const RehearsalPlan& plan, const DrillSeen& seen, std::vector<std::string>& wrong) {
  for (std::size_t i = 0; i < seen.services.size(); ++i)
    if (sum(seen.services[i].returned) != sum(seen.services[i].before))
      wrong.push_back(fmt::format("{} tasks of {} ran before, {} after the recovery", sum(seen.services[i].before),
                                  plan.services[i].name, sum(seen.services[i].returned)));
}

constexpr std::size_t kEnginesNamed = 6;

std::string names_of(const RehearsalPlan& plan, const std::vector<EngineIndex>& engines) {
  std::string text;
  for (std::size_t i = 0; i < engines.size() && i < kEnginesNamed; ++i)
    text += (i == 0 ? "" : ", ") + plan.engines[engines[i]].name;
  if (engines.size() > kEnginesNamed) text += fmt::format(" and {} more", engines.size() - kEnginesNamed);
  return text;
}

/// Reports the engines that are in only one of the lists.
void compare_lists(const RehearsalPlan& plan, const std::vector<EngineIndex>& predicted,
                   const std::vector<EngineIndex>& seen, const char* word, std::vector<std::string>& wrong) {
  std::vector<EngineIndex> missing, extra;
  std::ranges::set_difference(predicted, seen, std::back_inserter(missing));
  std::ranges::set_difference(seen, predicted, std::back_inserter(extra));
  if (!missing.empty())
    wrong.push_back(fmt::format("predicted to be {}, but not observed: {}", word, names_of(plan, missing)));
  if (!extra.empty()) wrong.push_back(fmt::format("{}, but not predicted: {}", word, names_of(plan, extra)));
}

std::string said(const SideSeen& seen) { return seen.words.empty() ? "" : fmt::format("; the engine: {}", seen.words); }

void compare_side(const DrillSide& predicted, const SideSeen& seen, std::vector<std::string>& wrong) {
  const auto managers = static_cast<int>(predicted.managers.size());
  if (predicted.kept && !seen.kept)
    wrong.push_back(fmt::format("the side of {} managers should have kept the quorum, but committed no change{}",
                                managers, said(seen)));
  else if (!predicted.kept && seen.kept)
    wrong.push_back(
        fmt::format("the side of {} managers should have lost the quorum, but committed a change", managers));
  else if (seen.kept && predicted.meshed && seen.reachable != managers)
    wrong.push_back(
        fmt::format("{} managers should have been left, but the Swarm counts {}", managers, seen.reachable));
}

void compare_link(const PoorLink& link, const LinkSeen& seen, std::vector<std::string>& wrong) {
  if (link.effect != LinkEffect::unknown && seen.changes_ms.empty())
    wrong.emplace_back("the quorum should have been kept, but no change was committed");
  if (link.effect != LinkEffect::none) return;
  if (seen.new_leaders > 0) wrong.emplace_back("the leader should have stayed, but another was elected");
  if (seen.tasks_restarted > 0)
    wrong.push_back(fmt::format("no task should have restarted, but {} did", seen.tasks_restarted));
}

}  // namespace

std::string spans_text(const std::vector<TaskSpan>& spans) {
  std::vector<std::string> parts;
  for (const TaskSpan& span : spans)
    parts.push_back(span.least == span.most ? fmt::format("{}", span.least)
                                            : fmt::format("{}-{}", span.least, span.most));
  return fmt::format("{}", fmt::join(parts, " "));
}

std::string counts_text(const std::vector<int>& counts) { return fmt::format("{}", fmt::join(counts, " ")); }

void compare_services(const RehearsalPlan& plan, const Drill& drill, const DrillSeen& seen,
                      std::vector<std::string>& wrong) {
  if (!drill.kept) compare_sums(plan, seen, wrong);
  if (drill.for_good) return;
  const bool disturbed = is_disturbed(plan, drill, seen);
  if (seen.moved > 0 && !disturbed)
    wrong.push_back(fmt::format(
        "no task should have moved when all engines returned, but {} running tasks were stopped", seen.moved));
  if (drill.services.empty()) return;
  if (seen.services.size() != drill.services.size()) {
    wrong.emplace_back("its services were not watched");
    return;
  }
  for (std::size_t i = 0; i < drill.services.size(); ++i) {
    const std::string& name = plan.services[i].name;
    compare(name, "before", drill.services[i].before, seen.services[i].before, wrong);
    if (disturbed) continue;
    compare(name, "after the loss", drill.services[i].after, seen.services[i].after, wrong);
    if (drill.kept) compare(name, "after the return", drill.services[i].returned, seen.services[i].returned, wrong);
    if (!drill.mend.empty())
      compare(name, "after the force-updates", drill.services[i].mended, seen.services[i].mended, wrong);
  }
}

std::vector<EngineIndex> predicted_down(const RehearsalPlan& plan, const Drill& drill,
                                        std::optional<EngineIndex> leader) {
  std::vector<EngineIndex> down;
  for (const DrillSide& side : drill.sides)
    for (const EngineIndex engine : plan.engines.indices())
      if (side.kept && !std::ranges::binary_search(side.engines, engine)) down.push_back(engine);
  for (const DownUnder& each : drill.by_leader)
    if (leader && std::ranges::binary_search(each.leaders, *leader))
      down.insert(down.end(), each.down.begin(), each.down.end());
  std::ranges::sort(down);
  return down;
}

bool predicts_down(const Drill& drill) {
  if (drill.link) return drill.link->effect == LinkEffect::none;
  return drill.kept && (drill.sides.front().meshed || !drill.by_leader.empty());
}

std::vector<EngineIndex> healthy_down(const RehearsalPlan& plan, const Drill& drill, const DrillSeen& seen) {
  const bool parted = !drill.parted.empty();
  if (drill.link || drill.for_good || (parted && drill.kept && !predicts_down(drill))) return {};
  std::vector<EngineIndex> healthy;
  std::ranges::set_difference(seen.ever_down, drill.kept ? predicted_down(plan, drill, seen.leader) : drill.down,
                              std::back_inserter(healthy));
  return healthy;
}

bool is_disturbed(const RehearsalPlan& plan, const Drill& drill, const DrillSeen& seen) {
  return (drill.heartbeat_needed || seen.lost_leader || !drill.kept) && !healthy_down(plan, drill, seen).empty();
}

std::string disturbance_sentence(const RehearsalPlan& plan, const Drill& drill, const DrillSeen& seen) {
  if (!is_disturbed(plan, drill, seen)) return "";
  const std::vector<EngineIndex> healthy = healthy_down(plan, drill, seen);
  const std::string cause =
      drill.heartbeat_needed
          ? fmt::format("The heartbeat is too short for the loss of {} managers at once: make it {:g} s.",
                        drill.managers - drill.left, *drill.heartbeat_needed)
          : "That can happen when the managers elect a new leader; a longer heartbeat makes it rarer.";
  return fmt::format(
      "Swarm marked {} Down, although {} up. That restarts tasks, so this drill does not show where "
      "they would run. {}",
      names_of(plan, healthy), healthy.size() == 1 ? "it was" : "they were", cause);
}

std::vector<std::string> apparent_differences(const RehearsalPlan& plan, const Drill& drill, const DrillSeen& seen) {
  const bool disturbed = is_disturbed(plan, drill, seen);
  std::vector<std::string> wrong;
  if (seen.sides.size() != drill.sides.size())
    wrong.emplace_back("the drill was not watched to its end");
  else if (drill.link)
    compare_link(*drill.link, seen.link, wrong);
  else
    for (std::size_t i = 0; i < drill.sides.size(); ++i) compare_side(drill.sides[i], seen.sides[i], wrong);
  if (predicts_down(drill)) {
    std::vector<EngineIndex> down;
    if (disturbed)
      std::ranges::set_difference(seen.called_down, healthy_down(plan, drill, seen), std::back_inserter(down));
    else
      std::ranges::set_union(seen.called_down, healthy_down(plan, drill, seen), std::back_inserter(down));
    compare_lists(plan, predicted_down(plan, drill, seen.leader), down, "Down", wrong);
    std::vector<EngineIndex> drained;
    std::ranges::set_difference(drill.drained, seen.were_drained, std::back_inserter(drained));
    compare_lists(plan, drained, seen.called_drained, "drained", wrong);
  }
  if (drill.for_good && !seen.forced) wrong.push_back(fmt::format("{} did not work", drill.force_command));
  if (drill.for_good && seen.forced && !seen.rejoined)
    wrong.emplace_back("the other surviving managers did not become managers again");
  if (!drill.promoted.empty() && seen.rejoined && !seen.odd_again)
    wrong.push_back(fmt::format("these promoted workers did not become managers: {}", names_of(plan, drill.promoted)));
  compare_services(plan, drill, seen, wrong);
  if (seen.started > 0 && !seen.led_again)
    wrong.push_back(
        fmt::format("{} were started, which gives a majority, but no leader was elected",
                    seen.started == 1 ? std::string("1 manager") : fmt::format("{} managers", seen.started)));
  if (!seen.recovered) wrong.emplace_back("the Swarm did not recover after all engines had returned");
  if (drill.application && seen.application)
    std::ranges::move(broken_promises(drill, *seen.application, disturbed && drill.heartbeat_needed),
                      std::back_inserter(wrong));
  if (!seen.trouble.empty()) wrong.push_back(seen.trouble);
  return wrong;
}

std::vector<std::string> differences(const RehearsalPlan& plan, const Drill& drill, const DrillSeen& seen) {
  if (seen.application && seen.application->machine_busy && !is_broken_on_any_machine(drill, *seen.application))
    return {};
  return apparent_differences(plan, drill, seen);
}

std::size_t count_differing(const RehearsalPlan& plan, const RehearsalSeen& seen) {
  std::size_t right = 0;
  for (std::size_t i = 0; i < plan.drills.size() && i < seen.drills.size(); ++i)
    if (differences(plan, plan.drills[i], seen.drills[i]).empty()) ++right;
  return plan.drills.size() - right;
}

}  // namespace planner::drills
