// Source: github.com/moby/swarmkit manager/scheduler/scheduler.go: processPreassignedTasks, tick, noSuitableNode.
#include "planner/analysis/placement/scheduler.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "planner/analysis/placement/filters.hpp"
#include "planner/analysis/placement/spread_tree.hpp"

namespace planner::placement {
namespace {

void place_preassigned(State& state) {
  std::vector<TaskIndex> waiting = std::exchange(state.preassigned, {});
  state.random.shuffle(waiting);
  for (const TaskIndex index : waiting) {
    const Task& task = state.tasks[index];
    if (!task.wanted) continue;
    Filters filters(state, task.service);
    ++state.steps;
    if (const NodeIndex its_node(task.slot); filters.pass(its_node)) {
      assign(state, index, its_node);
      continue;
    }
    state.services[task.service].why = filters.explain();
    state.preassigned.push_back(index);
    state.chose = state.chose || waiting.size() > 1;  // another task may have taken the resources
  }
}

/// Swarm does not try to place a task of an outdated service version again.
void keep_waiting(State& state, ServiceIndex service, const GroupPlaced& group) {
  ServiceState& own = state.services[service];
  own.why = group.why.empty() ? "no suitable node" : "no suitable node (" + group.why + ")";
  for (const TaskIndex index : group.rest) {
    Task& task = state.tasks[index];
    task.given_up = task.version < own.version;
    if (!task.given_up) state.pending.push_back(index);
  }
}

/// Discards all decisions of this run.
void undo(State& state, const std::vector<TaskIndex>& placed) {
  for (const TaskIndex index : placed) {
    Task& task = state.tasks[index];
    --state.nodes[*task.node].total;
    state.services[task.service].on_node.add(*task.node, -1);
    release(state, index);
    task.node.reset();
  }
}

/// Moves the pending tasks into the groups of the workspace, in the order of their services and versions.
void form_groups(State& state, Workspace& workspace) {
  std::vector<TaskIndex>& waiting = workspace.waiting;
  waiting.assign(state.pending.begin(), state.pending.end());
  state.pending.clear();
  std::erase_if(waiting, [&](TaskIndex index) { return !state.tasks[index].wanted; });
  const auto key = [&](TaskIndex index) { return std::pair(state.tasks[index].service, state.tasks[index].version); };
  if (!std::ranges::is_sorted(waiting, {}, key)) std::ranges::stable_sort(waiting, {}, key);
  workspace.groups.clear();
  for (auto begin = waiting.begin(), end = begin; begin != waiting.end(); begin = end) {
    end = std::find_if(begin, waiting.end(), [&](TaskIndex index) { return key(index) != key(*begin); });
    workspace.groups.emplace_back(begin, end);
  }
}

void place_groups(State& state) {
  state.fewest_tasks.clear();
  state.unavailable.reset();
  state.steps += static_cast<std::int64_t>(state.pending.size());
  Workspace& workspace = state.workspace.get();
  form_groups(state, workspace);
  state.random.shuffle(workspace.groups);
  if (workspace.groups.size() > 1) state.chose = true;
  workspace.placed.clear();
  for (const std::span<const TaskIndex> tasks : workspace.groups) {
    const ServiceIndex service = state.tasks[tasks.front()].service;
    const GroupPlaced group = place_group(state, service, tasks);
    if (group.hung) {
      state.hung = true;
      undo(state, workspace.placed);
      for (const std::span<const TaskIndex> each : workspace.groups)
        state.pending.insert(state.pending.end(), each.begin(), each.end());
      return;
    }
    if (!group.rest.empty()) keep_waiting(state, service, group);
  }
}

/// Of the services whose tasks wait: the next run changes no others.
std::map<ServiceIndex, std::string> reasons(const State& state) {
  std::map<ServiceIndex, std::string> texts;
  for (const std::vector<TaskIndex>* waiting : {&state.pending, &state.preassigned})
    for (const TaskIndex index : *waiting) {
      const ServiceIndex service = state.tasks[index].service;
      if (!texts.contains(service)) texts.emplace(service, state.services[service].why);
    }
  return texts;
}

bool differ(const State& state, const std::map<ServiceIndex, std::string>& before) {
  return std::ranges::any_of(before, [&](const auto& each) { return state.services[each.first].why != each.second; });
}

}  // namespace

void schedule(State& state) {
  std::map<ServiceIndex, std::string> before;
  do {
    if (state.hung) return;
    before = reasons(state);
    place_preassigned(state);
    place_groups(state);
  } while (!state.pending.empty() && differ(state, before));
}

}  // namespace planner::placement
