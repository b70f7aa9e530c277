// Source: github.com/moby/swarmkit manager/orchestrator: replicated/tasks.go, global/global.go, restart/restart.go.
#include "planner/analysis/placement/orchestrator.hpp"

#include <algorithm>

#include "planner/analysis/placement/scheduler.hpp"

namespace planner::placement {
namespace {

/// Returns whether a global service belongs on the node. Checks only the constraints, not the other filters.
bool wants_global(const State& state, ServiceIndex service, NodeIndex node) {
  const NodeState& here = state.nodes[node];
  return here.status != Status::down && here.availability == Availability::active &&
         state.layout->view_of(service).constraint[node];
}

/// Creates a task on every node that lacks one. If the restart policy never restarts, a node whose task was shut down
/// gets no new one: Swarm regards the old task as finished.
void fill_nodes(State& state, ServiceIndex service, std::span<const NodeIndex> nodes) {
  ServiceState& own = state.services[service];
  for (const NodeIndex node : nodes) {
    if (!wants_global(state, service, node)) continue;
    const int number = node.value();
    if (Slot* slot = find_slot(own, number)) {
      if (!slot->given_up && !state.tasks[slot->task].wanted) fill_slot(state, service, *slot);
      continue;
    }
    const auto before = std::ranges::lower_bound(own.slots, number, {}, &Slot::number);
    own.slots.insert(before, Slot{number, new_task(state, service, number)});
  }
}

void fill_globals(State& state, std::span<const NodeIndex> nodes) {
  for (const ServiceIndex service : state.services.indices())
    if (state.services[service].created && state.layout->services[service].global) fill_nodes(state, service, nodes);
}

/// Creates a new task in the slot if the restart policy allows it.
void restart(State& state, TaskIndex index) {
  const Task task = state.tasks[index];
  const Service& service = state.layout->services[task.service];
  abandon(state, index);
  Slot* slot = find_slot(state.services[task.service], task.slot);
  if (slot == nullptr || slot->task != index) return;
  slot->given_up =
      !service.restarts || (!service.global && service.max_attempts > 0 && slot->restarts >= service.max_attempts);
  if (slot->given_up || service.global) return;
  ++slot->restarts;
  fill_slot(state, task.service, *slot);
}

/// Removes tasks from a node that is down or drained. Tasks of a global service are not replaced elsewhere.
void leave(State& state, NodeIndex node) {
  for (const TaskIndex task : tasks_on(state, node))
    if (state.tasks[task].wanted) restart(state, task);
  for (const TaskIndex task : state.preassigned)
    if (state.tasks[task].slot == node.value()) restart(state, task);
}

}  // namespace

void create_service(State& state, ServiceIndex service) {
  ServiceState& own = state.services[service];
  const Service& spec = state.layout->services[service];
  own.created = true;
  own.replicas = spec.replicas;
  if (spec.global) {
    const IndexRange<NodeIndex> all = state.nodes.indices();
    fill_nodes(state, service, std::vector(all.begin(), all.end()));
  } else {
    for (int number = 1; number <= spec.replicas; ++number)
      own.slots.push_back({number, new_task(state, service, number)});
  }
  schedule(state);
}

bool retries_are_costly(const Layout& layout) {
  constexpr std::size_t kFewPairs = 10'000;  // of a service and a node
  return layout.services.size() * layout.nodes.size() > kFewPairs;
}

/// A new service frees nothing, so in a large Swarm the tasks that wait are tried again only once, at the end.
void create_services(State& state, std::span<const ServiceIndex> services) {
  std::vector<TaskIndex> waiting;
  for (const ServiceIndex service : services) {
    if (retries_are_costly(*state.layout)) {
      waiting.insert(waiting.end(), state.pending.begin(), state.pending.end());
      state.pending.clear();
    }
    create_service(state, service);
  }
  if (waiting.empty()) return;
  state.pending.insert(state.pending.begin(), waiting.begin(), waiting.end());
  schedule(state);
}

void resume_service(State& state, ServiceIndex service, std::span<const NodeIndex> nodes) {
  ServiceState& own = state.services[service];
  const Service& spec = state.layout->services[service];
  own.created = true;
  own.replicas = spec.replicas;
  std::vector<NodeIndex> up(nodes.begin(), nodes.end());
  std::erase_if(up, [&](NodeIndex node) { return state.nodes[node].status == Status::down; });
  if (spec.global) {
    std::ranges::sort(up);
    up.erase(std::unique(up.begin(), up.end()), up.end());
  }
  for (std::size_t i = 0; i < up.size(); ++i) {
    const int number = spec.global ? up[i].value() : static_cast<int>(i) + 1;
    const TaskIndex task = state.tasks.push_back({service, number, own.version});
    own.slots.push_back({number, task});
    assign(state, task, up[i]);
  }
  for (int number = static_cast<int>(up.size()) + 1; !spec.global && number <= spec.replicas; ++number)
    own.slots.push_back({number, new_task(state, service, number)});
}

void lose_nodes(State& state, std::span<const NodeIndex> down, std::span<const NodeIndex> drained) {
  for (const NodeIndex node : down) state.nodes[node].status = Status::down;
  for (const NodeIndex node : drained) state.nodes[node].availability = Availability::drain;
  for (const NodeIndex node : down) leave(state, node);
  for (const NodeIndex node : drained) leave(state, node);
  schedule(state);
  if (drained.empty()) return;
  for (const NodeIndex node : drained) stop_abandoned(state, node);
  schedule(state);
}

void nodes_fail(State& state, std::span<const NodeIndex> nodes) { lose_nodes(state, nodes, {}); }

void nodes_return(State& state, std::span<const NodeIndex> nodes) {
  for (const NodeIndex node : nodes) state.nodes[node].status = Status::ready;
  fill_globals(state, nodes);
  schedule(state);
  for (const NodeIndex node : nodes) stop_abandoned(state, node);
  schedule(state);
}

void set_availability(State& state, std::span<const NodeIndex> nodes, Availability availability) {
  if (availability == Availability::drain) return lose_nodes(state, {}, nodes);
  for (const NodeIndex node : nodes) state.nodes[node].availability = availability;
  if (availability == Availability::active) fill_globals(state, nodes);
  schedule(state);
}

int pending_tasks(const State& state, ServiceIndex service) {
  return static_cast<int>(std::ranges::count_if(state.services[service].slots, [&](const Slot& slot) {
    return state.tasks[slot.task].wanted && !state.tasks[slot.task].holds;
  }));
}

int empty_slots(const State& state, ServiceIndex service) {
  return static_cast<int>(std::ranges::count(state.services[service].slots, true, &Slot::given_up));
}

}  // namespace planner::placement
