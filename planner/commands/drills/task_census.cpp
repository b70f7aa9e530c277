#include "planner/commands/drills/task_census.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

namespace planner::drills {
namespace {

CensusTask census_task(const live::Task& task, std::size_t service) {
  CensusTask own{task.id, service, task.slot > 0 ? std::to_string(task.slot) : task.node};
  // A task is also pending for the moment before the scheduler looks at it.
  const bool is_on_its_way = task.phase() <= TaskPhase::pending && !task.has_no_suitable_node();
  own.phase = is_on_its_way ? TaskPhase::preparing : task.phase();
  own.wanted = !task.is_given_up();
  own.state = task.error.empty() ? task.state : fmt::format("{} ({})", task.state, task.error);
  own.container = task.container;
  return own;
}

bool runs_on(const CensusTask& task, const std::vector<EngineIndex>& engines) {
  return task.wanted && task.phase == TaskPhase::running && task.engine &&
         std::ranges::binary_search(engines, *task.engine);
}

}  // namespace

TaskCensus census_of(const RehearsalPlan& plan, const live::Swarm& swarm) {
  std::map<std::string, EngineIndex> engine_by_id;
  for (const live::Node& node : swarm.nodes)
    for (const EngineIndex engine : plan.engines.indices())
      if (plan.engines[engine].name == node.hostname) engine_by_id[node.id] = engine;

  TaskCensus census;
  for (std::size_t number = 0; number < plan.application->services.size(); ++number) {
    const live::RunningService* service = swarm.find_service(plan.application->services[number].deployed);
    if (service == nullptr) continue;
    std::map<std::string, TaskPhase> latest_in_slot;
    for (auto task = service->tasks.rbegin(); task != service->tasks.rend(); ++task) {
      CensusTask& own = census.emplace_back(census_task(*task, number));
      const TaskPhase before = std::exchange(latest_in_slot[own.slot], own.phase);
      own.follows_failure = task->is_held_back() && (before == TaskPhase::failed || before == TaskPhase::rejected);
      // The service is a job that repeats after its restart delay.
      if (task->is_held_back() && before == TaskPhase::complete) own.wanted = false;
      if (const auto engine = engine_by_id.find(task->node); engine != engine_by_id.end()) own.engine = engine->second;
    }
  }
  return census;
}

std::set<std::size_t> services_on(const TaskCensus& census, const std::vector<EngineIndex>& engines) {
  std::set<std::size_t> services;
  for (const CensusTask& task : census)
    if (runs_on(task, engines)) services.insert(task.service);
  return services;
}

int tasks_on(const TaskCensus& census, std::size_t service, const std::vector<EngineIndex>& engines) {
  const auto counts = [&](const CensusTask& task) { return task.service == service && runs_on(task, engines); };
  return static_cast<int>(std::ranges::count_if(census, counts));
}

std::vector<std::size_t> bunched_services(const RehearsalPlan& plan, const TaskCensus& at_first,
                                          const TaskCensus& now) {
  std::vector<std::vector<EngineIndex>> losses;
  for (const Drill& drill : plan.drills) losses.push_back(engines_lost(plan, drill));
  std::vector<std::size_t> services;
  for (std::size_t service = 0; service < plan.application->services.size(); ++service) {
    const auto takes_more = [&](const std::vector<EngineIndex>& lost) {
      return tasks_on(now, service, lost) > std::max(1, tasks_on(at_first, service, lost));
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

std::optional<std::size_t> next_drill(const RehearsalPlan& plan, const TaskCensus& census,
                                      const std::set<std::size_t>& unhit) {
  std::optional<std::size_t> best;
  std::pair<bool, std::ptrdiff_t> best_rank;
  for (std::size_t i = 0; i < plan.drills.size(); ++i) {
    const std::ptrdiff_t hits = std::ranges::count_if(services_on(census, plan.drills[i].down),
                                                      [&](std::size_t service) { return unhit.contains(service); });
    const std::pair rank(plan.drills[i].kept, hits);
    if (hits == 0 || (best && rank <= best_rank)) continue;
    best = i;
    best_rank = rank;
  }
  return best;
}

}  // namespace planner::drills
