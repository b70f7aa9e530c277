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

void place_groups(State& state) {
  state.fewest_tasks.clear();
  state.unavailable.reset();
  std::map<std::pair<ServiceIndex, int>, std::vector<TaskIndex>> groups;
  state.steps += static_cast<std::int64_t>(state.pending.size());
  for (const TaskIndex index : std::exchange(state.pending, {})) {
    const Task& task = state.tasks[index];
    if (task.wanted) groups[{task.service, task.version}].push_back(index);
  }
  std::vector<std::pair<ServiceIndex, std::vector<TaskIndex>>> order;
  for (auto& [key, tasks] : groups) order.emplace_back(key.first, std::move(tasks));
  state.random.shuffle(order);
  if (order.size() > 1) state.chose = true;
  std::vector<TaskIndex> placed;
  for (std::size_t i = 0; i < order.size(); ++i) {
    GroupPlaced group = place_group(state, order[i].first, order[i].second);
    placed.insert(placed.end(), group.placed.begin(), group.placed.end());
    if (group.hung) {
      state.hung = true;
      undo(state, placed);
      for (const auto& [service, tasks] : order) state.pending.insert(state.pending.end(), tasks.begin(), tasks.end());
      return;
    }
    if (!group.rest.empty()) keep_waiting(state, order[i].first, group);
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
