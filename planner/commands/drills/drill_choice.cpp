#include "planner/commands/drills/drill_choice.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "planner/commands/drills/rehearsed_tasks.hpp"

namespace planner::drills {

std::vector<std::size_t> bunched_services(const RehearsalPlan& plan, const live::Swarm& at_first,
                                          const live::Swarm& now) {
  std::vector<std::vector<EngineIndex>> losses;
  for (const Drill& drill : plan.drills) losses.push_back(engines_lost(plan, drill));
  std::vector<std::size_t> services;
  for (std::size_t service = 0; service < plan.application->services.size(); ++service) {
    const auto takes_more = [&](const std::vector<EngineIndex>& lost) {
      return tasks_on(plan, now, service, lost) > std::max(1, tasks_on(plan, at_first, service, lost));
    };
    if (std::ranges::any_of(losses, takes_more)) services.push_back(service);
  }
  return services;
}

std::vector<EngineIndex> engines_left(const Drill& drill) {
  if (drill.sides.empty()) return {};
  const auto kept = std::ranges::find(drill.sides, true, &DrillSide::kept);
  const DrillSide& side = kept == drill.sides.end() ? drill.sides.front() : *kept;
  std::vector<EngineIndex> left;
  std::ranges::set_difference(side.engines, drill.drained, std::back_inserter(left));
  return left;
}

std::vector<EngineIndex> engines_lost(const RehearsalPlan& plan, const Drill& drill) {
  const std::vector<EngineIndex> left = engines_left(drill);
  std::vector<EngineIndex> lost;
  for (const EngineIndex engine : plan.engines.indices())
    if (!std::ranges::binary_search(left, engine)) lost.push_back(engine);
  return lost;
}

std::optional<std::size_t> next_drill(const RehearsalPlan& plan, const live::Swarm& swarm,
                                      const std::set<std::size_t>& unhit) {
  std::optional<std::size_t> best;
  std::pair<bool, std::ptrdiff_t> best_rank;
  for (std::size_t i = 0; i < plan.drills.size(); ++i) {
    const std::ptrdiff_t hits = std::ranges::count_if(services_on(plan, swarm, plan.drills[i].down),
                                                      [&](std::size_t service) { return unhit.contains(service); });
    const std::pair rank(plan.drills[i].kept, hits);
    if (hits == 0 || (best && rank <= best_rank)) continue;
    best = i;
    best_rank = rank;
  }
  return best;
}

}  // namespace planner::drills
