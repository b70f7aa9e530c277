#include "planner/analysis/placement/state.hpp"

#include <algorithm>
#include <limits>

namespace planner::placement {
namespace {

constexpr std::int64_t kUnbounded = std::numeric_limits<std::int64_t>::max() / 2;

/// Skips resources that the node lacks: none of its tasks reserves them.
void take_generic(const Node& node, NodeUse& left, const Service& service, int times) {
  for (const auto& [kind, amount] : service.generic)
    for (std::size_t i = 0; i < node.generic.size(); ++i)
      if (node.generic[i].first == kind) left.generic[i] -= amount * times;
}

void take(State& state, const Task& task, int times) {
  const Service& service = state.layout->services[task.service];
  NodeUse& left = state.uses[*task.node];
  left.nano_cpus -= service.nano_cpus * times;
  left.memory -= service.memory * times;
  take_generic(state.layout->nodes[*task.node], left, service, times);
}

void count(State& state, const Task& task, int change) {
  state.nodes[*task.node].total += change;
  state.services[task.service].on_node.add(*task.node, change);
}

/// Swarm removes the ports of a task from its set even if another task uses them too.
void drop_ports(NodeUse& node, const Service& service) {
  for (const HostPort& port : service.ports) std::erase(node.ports, port);
}

}  // namespace

State start(const Layout& layout, std::uint64_t seed, State used) {
  State state;
  state.uses.swap(used.uses);
  state.services.swap(used.services);
  state.workspace = std::move(used.workspace);
  state.tasks.reserve(used.tasks.size());
  state.layout = &layout;
  state.random = Random(seed);
  state.node_order = map_order(static_cast<int>(layout.nodes.size()), state.random);
  state.random.shuffle(state.node_order.keys);  // the order in which nodes joined is unknown
  state.nodes.reserve(layout.nodes.size());
  state.uses.assign(layout.nodes.size(), {});
  for (const Node& node : layout.nodes) {
    NodeUse& left = state.uses[state.nodes.push_back({node.status, node.availability, 0})];
    left.nano_cpus = node.nano_cpus.value_or(kUnbounded);
    left.memory = node.memory.value_or(kUnbounded);
    for (const auto& [kind, amount] : node.generic) left.generic.push_back(amount);
  }
  ServiceState absent;
  absent.on_node = TaskCounts(layout.nodes.size());
  state.services.assign(layout.services.size(), absent);
  return state;
}

void assign(State& state, TaskIndex index, NodeIndex node) {
  Task& task = state.tasks[index];
  task.node = node;
  task.holds = true;
  take(state, task, 1);
  count(state, task, 1);
  NodeUse& here = state.uses[node];
  for (const HostPort& port : state.layout->services[task.service].ports)
    if (std::ranges::find(here.ports, port) == here.ports.end()) here.ports.push_back(port);
  here.tasks.push_back(index);
}

void abandon(State& state, TaskIndex index) {
  Task& task = state.tasks[index];
  if (!task.wanted) return;
  task.wanted = false;
  if (task.holds) count(state, task, -1);
}

void release(State& state, TaskIndex index) {
  Task& task = state.tasks[index];
  if (!task.holds) return;
  task.holds = false;
  take(state, task, -1);
  NodeUse& here = state.uses[*task.node];
  drop_ports(here, state.layout->services[task.service]);
  if (2 * ++here.released <= here.tasks.size()) return;  // erasing each at once would be quadratic
  here.tasks = tasks_on(state, *task.node);
  here.released = 0;
}

std::vector<TaskIndex> tasks_on(const State& state, NodeIndex node) {
  std::vector<TaskIndex> tasks = state.uses[node].tasks;
  std::erase_if(tasks, [&](TaskIndex task) { return !state.tasks[task].holds || state.tasks[task].node != node; });
  return tasks;
}

bool runs(const Task& task) { return task.wanted && task.holds; }

}  // namespace planner::placement
