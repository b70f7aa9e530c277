#include "planner/commands/drills/drill_verdict.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "planner/commands/drills/drill_services.hpp"

namespace planner::drills {
namespace {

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

std::vector<std::string> differences(const RehearsalPlan& plan, const Drill& drill, const DrillSeen& seen) {
  std::vector<std::string> wrong;
  if (seen.sides.size() != drill.sides.size())
    wrong.emplace_back("the drill was not watched to its end");
  else if (drill.link)
    compare_link(*drill.link, seen.link, wrong);
  else
    for (std::size_t i = 0; i < drill.sides.size(); ++i) compare_side(drill.sides[i], seen.sides[i], wrong);
  if (predicts_down(drill)) {
    compare_lists(plan, predicted_down(plan, drill, seen.leader), seen.called_down, "Down", wrong);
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
  if (!seen.trouble.empty()) wrong.push_back(seen.trouble);
  return wrong;
}

std::size_t count_differing(const RehearsalPlan& plan, const RehearsalSeen& seen) {
  std::size_t right = 0;
  for (std::size_t i = 0; i < plan.drills.size() && i < seen.drills.size(); ++i)
    if (differences(plan, plan.drills[i], seen.drills[i]).empty()) ++right;
  return plan.drills.size() - right;
}

}  // namespace planner::drills
