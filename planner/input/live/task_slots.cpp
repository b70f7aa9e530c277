// Question: how many restart attempts has a running task left?
// Model: Swarm counts, for each slot, the tasks that it has made to replace another one, until an update makes one.
// With a window it counts those within the window before the last change in the state of the task that has to be
// replaced. The loss of a node is not such a change, so what counted when the task started still counts days later.
// Idea: for a service with max_attempts N, Swarm keeps the last N + 1 tasks of each slot, whatever the limit of the
// task history is, and a new leader counts them again. So does this file.
//
// Example: max_attempts 2, and a slot with two failed tasks and one that runs. No attempt is left.
//
// Cost: sorts the tasks of each slot. Source: swarmkit, manager/orchestrator/restart/restart.go and
// taskreaper/task_reaper.go; tests/engines/swarm/restart_attempts_on_engine.
#include "planner/input/live/task_slots.hpp"

#include <algorithm>
#include <functional>
#include <string>
#include <tuple>
#include <utility>

#include "planner/base/docker/docker_values.hpp"

namespace planner::live {
namespace {

constexpr std::int64_t kSameMoment = 2;  // Two changes that Swarm makes together are at most this many seconds apart.

/// Swarm itself changes a new service once, when it gives it its addresses.
bool was_updated(const RunningService& service) {
  return !service.update_state.empty() || service.changed > service.created + kSameMoment;
}

/// Returns whether the restart policy, rather than an update, created `next` in place of `old`.
bool is_restart(const RunningService& service, const Task& old, const Task& next) {
  if (old.image != next.image || old.forced != next.forced) return false;
  if (!was_updated(service)) return true;
  if (next.created == 0) return false;  // A table has no exact times.
  if (next.created > service.changed + kSameMoment && !service.is_rolling()) return true;
  if (old.created < service.update_started && service.update_started <= next.created) return false;
  // An update shuts the old task down, unless that has ended long before.
  return old.phase() != TaskPhase::stopped && !old.is_running() && next.created <= old.changed + kSameMoment;
}

}  // namespace

bool may_be_given_up(const RunningService& service) {
  if (model::is_run_once(service) || (!service.listed && !service.is_global() && service.count() == 0)) return false;
  return service.listed || service.restart_condition() == "none" || service.restart_condition() == "on-failure" ||
         (service.restart && service.restart->max_attempts.value_or(0) > 0);
}

std::vector<Slot> slots_of(const std::vector<const Task*>& tasks, bool global) {
  std::map<std::pair<int, std::string_view>, Slot> by_key;
  for (const Task* task : tasks) {
    const std::string& without_number = global ? task->node : task->id;
    by_key[{task->slot, task->slot > 0 ? std::string_view() : without_number}].push_back(task);
  }
  std::vector<Slot> slots;
  for (auto& [key, slot] : by_key) {
    // A table lists the newest first.
    if (slot.size() > 1)
      std::ranges::stable_sort(slot, std::greater<>(), [](const Task* task) {
        return std::tuple(task->is_meant_to_run(), task->created, task->version);
      });
    slots.push_back(std::move(slot));
  }
  return slots;
}

std::vector<Slot> slots_of(const RunningService& service) {
  std::vector<const Task*> tasks;
  for (const Task& task : service.tasks) tasks.push_back(&task);
  return slots_of(tasks, service.is_global());
}

int restarts_used(const RunningService& service, const Slot& slot) {
  const double window = service.restart ? docker::parse_docker_duration(*service.restart->window).value_or(0) : 0;
  const std::int64_t started = std::max(slot.front()->started, slot.front()->created);
  int used = 0;
  for (std::size_t i = 1; i < slot.size(); ++i) {
    const Task& next = *slot[i - 1];
    const Task& old = *slot[i];
    const bool in_window = window == 0 || (next.created > 0 && static_cast<double>(started - next.created) < window);
    if (!in_window || !is_restart(service, old, next)) break;
    ++used;
    // The first restart after any change of the service starts the count anew.
    if (was_updated(service) && old.created <= service.changed && service.changed + kSameMoment < next.created) break;
  }
  return used;
}

bool is_snapshot(const Swarm& dump) {
  return std::ranges::all_of(dump.files, [](const DumpFile& file) { return file.moment > 0; }) && !dump.files.empty();
}

bool has_tasks(const Swarm& dump) {
  const auto has_some = [](const RunningService& service) { return !service.tasks.empty(); };
  return !dump.other_tasks.empty() || std::ranges::any_of(dump.services, has_some);
}

bool shows_tasks(const Swarm& dump) {
  return has_tasks(dump) || (is_snapshot(dump) && std::ranges::any_of(dump.services, may_be_given_up));
}

}  // namespace planner::live
