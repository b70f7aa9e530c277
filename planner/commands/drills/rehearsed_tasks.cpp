#include "planner/commands/drills/rehearsed_tasks.hpp"

#include <algorithm>

namespace planner::drills {
namespace {

constexpr int kMostAttempts = 3;

bool runs(const live::Task& task) { return task.is_live() && task.is_running(); }

bool has_same_slot(const live::Task& first, const live::Task& second) {
  return first.slot > 0 ? first.slot == second.slot : first.node == second.node;
}

bool has_error(const live::Task& task, const char* words) { return task.error.find(words) != std::string::npos; }

}  // namespace

const std::vector<live::Task>& tasks_of(const RehearsalPlan& plan, const live::Swarm& swarm, std::size_t service) {
  static const std::vector<live::Task> kNone;
  const live::RunningService* running = swarm.find_service(plan.application->services[service].deployed);
  return running == nullptr ? kNone : running->tasks;
}

std::optional<EngineIndex> engine_of(const RehearsalPlan& plan, const live::Swarm& swarm, const live::Task& task) {
  if (const live::Node* node = swarm.find_node(task.node))
    for (const EngineIndex engine : plan.engines.indices())
      if (plan.engines[engine].name == node->hostname) return engine;
  return std::nullopt;
}

int tasks_on(const RehearsalPlan& plan, const live::Swarm& swarm, std::size_t service,
             const std::vector<EngineIndex>& engines) {
  return static_cast<int>(std::ranges::count_if(tasks_of(plan, swarm, service), [&](const live::Task& task) {
    const std::optional<EngineIndex> engine = engine_of(plan, swarm, task);
    return runs(task) && engine && std::ranges::binary_search(engines, *engine);
  }));
}

std::set<std::size_t> services_on(const RehearsalPlan& plan, const live::Swarm& swarm,
                                  const std::vector<EngineIndex>& engines) {
  std::set<std::size_t> services;
  for (std::size_t service = 0; service < plan.application->services.size(); ++service)
    if (tasks_on(plan, swarm, service, engines) > 0) services.insert(service);
  return services;
}

bool has_done_its_job(const RehearsalPlan& plan, const live::Swarm& swarm, std::size_t service) {
  const std::vector<live::Task>& tasks = tasks_of(plan, swarm, service);
  const auto latest = std::ranges::find_if_not(tasks, &live::Task::is_held_back);
  const auto is_at_work = [](const live::Task& task) { return task.is_live() && !task.is_held_back(); };
  return !plan.application->services[service].is_server && latest != tasks.end() && latest->is_complete() &&
         std::ranges::none_of(tasks, is_at_work);
}

std::vector<std::size_t> without_task(const RehearsalPlan& plan, const live::Swarm& swarm,
                                      const std::vector<EngineIndex>& engines) {
  std::vector<std::size_t> services;
  for (std::size_t service = 0; service < plan.application->services.size(); ++service) {
    const bool should_run =
        plan.application->services[service].is_drill_target || !tasks_of(plan, swarm, service).empty();
    if (should_run && tasks_on(plan, swarm, service, engines) == 0 && !has_done_its_job(plan, swarm, service))
      services.push_back(service);
  }
  return services;
}

FailuresSince::FailuresSince(const RehearsalPlan& plan, const live::Swarm& first) : plan_(plan) {
  for (const live::RunningService& service : first.services)
    for (const live::Task& task : service.tasks)
      if (task.has_ended()) ended_before_.insert(task.id);
}

std::set<std::size_t> FailuresSince::failing(const live::Swarm& swarm) const {
  std::set<std::size_t> services;
  for (std::size_t service = 0; service < plan_.application->services.size(); ++service)
    if (std::ranges::any_of(tasks_of(plan_, swarm, service),
                            [&](const live::Task& task) { return has_ended_since(task); }))
      services.insert(service);
  return services;
}

/// A task that is held back after one that has ended waits for the restart delay.
std::vector<const live::Task*> FailuresSince::first_attempts(const live::Swarm& swarm, bool only_targets) const {
  std::vector<const live::Task*> attempts;
  for (std::size_t service = 0; service < plan_.application->services.size(); ++service) {
    if (only_targets && !plan_.application->services[service].is_drill_target) continue;
    const std::vector<live::Task>& tasks = tasks_of(plan_, swarm, service);
    for (const live::Task& task : tasks) {
      const auto has_failed_before = [&](const live::Task& other) {
        return has_same_slot(task, other) && (task.is_held_back() ? other.has_ended() : has_ended_since(other));
      };
      if (task.is_live() && !task.is_running() && !task.has_no_suitable_node() &&
          std::ranges::none_of(tasks, has_failed_before))
        attempts.push_back(&task);
    }
  }
  return attempts;
}

bool FailuresSince::fails_on_any_machine(const live::Swarm& swarm) const {
  for (std::size_t service = 0; service < plan_.application->services.size(); ++service) {
    const ApplicationService& planned = plan_.application->services[service];
    const auto suits_no_node = [](const live::Task& task) {
      return task.is_live() && task.has_no_suitable_node() && !has_error(task, "not available");
    };
    const auto has_exited = [&](const live::Task& task) {
      return has_ended_since(task) && (planned.is_server || !task.is_complete()) && !has_error(task, "unhealthy") &&
             !has_error(task, "deadline exceeded");
    };
    const std::vector<live::Task>& tasks = tasks_of(plan_, swarm, service);
    if (planned.is_drill_target &&
        (std::ranges::any_of(tasks, suits_no_node) || std::ranges::count_if(tasks, has_exited) >= kMostAttempts))
      return true;
  }
  return false;
}

bool FailuresSince::is_rejected(const live::Swarm& swarm) const {
  for (std::size_t service = 0; service < plan_.application->services.size(); ++service) {
    const std::vector<live::Task>& tasks = tasks_of(plan_, swarm, service);
    if (plan_.application->services[service].is_drill_target && std::ranges::none_of(tasks, runs) &&
        std::ranges::count(tasks, live::TaskPhase::rejected, &live::Task::phase) >= kMostAttempts)
      return true;
  }
  return false;
}

}  // namespace planner::drills
