// The replicas of a service and the tasks that fill them.
#include <algorithm>

#include "planner/analysis/placement/scheduler.hpp"

namespace planner::placement {

TaskIndex new_task(State& state, ServiceIndex service, int slot) {
  const TaskIndex task = state.tasks.push_back({service, slot, state.services[service].version});
  (state.layout->services[service].global ? state.preassigned : state.pending).push_back(task);
  return task;
}

void fill_slot(State& state, ServiceIndex service, Slot& slot) {
  slot.task = new_task(state, service, slot.number);
  slot.given_up = false;
}

Slot* find_slot(ServiceState& service, int number) {
  // Mostly the slots are 1, 2, 3, …
  if (number >= 1 && at(number) <= service.slots.size() && service.slots[at(number - 1)].number == number)
    return &service.slots[at(number - 1)];
  const auto found = std::ranges::lower_bound(service.slots, number, {}, &Slot::number);
  return found != service.slots.end() && found->number == number ? &*found : nullptr;
}

void stop_abandoned(State& state, NodeIndex node) {
  if (state.nodes[node].status != Status::ready) return;
  for (const TaskIndex task : tasks_on(state, node))
    if (!state.tasks[task].wanted) release(state, task);
}

void stop(State& state, const std::vector<TaskIndex>& tasks) {
  for (const TaskIndex index : tasks) {
    const Task& task = state.tasks[index];
    if (!task.wanted && task.holds && state.nodes[*task.node].status == Status::ready) release(state, index);
  }
}

}  // namespace planner::placement
