#include "planner/commands/drills/task_census.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <nlohmann/json.hpp>
#include <utility>

namespace planner::drills {
namespace {

using Answer = nlohmann::json;

std::string text_at(const Answer& json, const char* pointer) { return json.value(Answer::json_pointer(pointer), ""); }

TaskPhase phase_of(const std::string& state, const std::string& error) {
  if (state == "pending" && error.starts_with("no suitable node")) return TaskPhase::pending;
  if (state == "starting") return TaskPhase::starting;
  if (state == "running") return TaskPhase::running;
  if (state == "complete") return TaskPhase::complete;
  if (state == "failed") return TaskPhase::failed;
  if (state == "rejected") return TaskPhase::rejected;
  if (state == "shutdown" || state == "orphaned" || state == "remove") return TaskPhase::ended;
  return TaskPhase::preparing;
}

CensusTask task_of(const Answer& json) {
  const std::string state = text_at(json, "/Status/State"), error = text_at(json, "/Status/Err");
  const std::string desired = text_at(json, "/DesiredState");
  CensusTask task;
  task.id = text_at(json, "/ID");
  task.slot = json.contains("Slot") ? json["Slot"].dump() : text_at(json, "/NodeID");
  task.phase = phase_of(state, error);
  task.wanted = desired == "running" || desired == "ready" || desired == "accepted" || desired == "complete";
  task.state = error.empty() ? state : fmt::format("{} ({})", state, error);
  task.container = text_at(json, "/Status/ContainerStatus/ContainerID");
  return task;
}

bool runs_on(const CensusTask& task, const std::vector<EngineIndex>& engines) {
  return task.wanted && task.phase == TaskPhase::running && task.engine &&
         std::ranges::binary_search(engines, *task.engine);
}

}  // namespace

std::optional<TaskCensus> read_census(const RehearsalPlan& plan, std::string_view tasks, std::string_view services,
                                      std::string_view nodes) {
  Answer all_tasks = Answer::parse(tasks, nullptr, false);
  const Answer all_services = Answer::parse(services, nullptr, false), all_nodes = Answer::parse(nodes, nullptr, false);
  if (!all_tasks.is_array() || !all_services.is_array() || !all_nodes.is_array()) return std::nullopt;
  const std::vector<ApplicationService>& known = plan.application->services;
  std::map<std::string, std::size_t> service_by_id;
  for (const Answer& service : all_services)
    if (const auto found = std::ranges::find(known, text_at(service, "/Spec/Name"), &ApplicationService::deployed);
        found != known.end())
      service_by_id[text_at(service, "/ID")] = static_cast<std::size_t>(found - known.begin());
  std::map<std::string, EngineIndex> engine_by_id;
  for (const Answer& node : all_nodes)
    for (const EngineIndex engine : plan.engines.indices())
      if (plan.engines[engine].name == text_at(node, "/Description/Hostname"))
        engine_by_id[text_at(node, "/ID")] = engine;
  std::sort(all_tasks.begin(), all_tasks.end(),
            [](const Answer& a, const Answer& b) { return text_at(a, "/CreatedAt") < text_at(b, "/CreatedAt"); });
  TaskCensus census;
  std::map<std::pair<std::size_t, std::string>, TaskPhase> latest_in_slot;
  for (const Answer& json : all_tasks) {
    const auto service = service_by_id.find(text_at(json, "/ServiceID"));
    if (service == service_by_id.end()) continue;
    CensusTask& task = census.emplace_back(task_of(json));
    task.service = service->second;
    const TaskPhase before = std::exchange(latest_in_slot[{task.service, task.slot}], task.phase);
    const bool is_delayed = text_at(json, "/DesiredState") == "ready";
    task.follows_failure = is_delayed && (before == TaskPhase::failed || before == TaskPhase::rejected);
    // The service is a job that repeats after its restart delay.
    if (is_delayed && before == TaskPhase::complete) task.wanted = false;
    if (const auto engine = engine_by_id.find(text_at(json, "/NodeID")); engine != engine_by_id.end())
      task.engine = engine->second;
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
