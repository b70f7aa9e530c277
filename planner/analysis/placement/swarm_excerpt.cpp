#include "planner/analysis/placement/swarm_excerpt.hpp"

#include <algorithm>
#include <utility>

#include "planner/analysis/placement/filters.hpp"
#include "planner/analysis/placement/orchestrator.hpp"

namespace planner::placement {
namespace {

std::vector<NodeIndex> nodes_of_tasks(const State& state, ServiceIndex service) {
  std::vector<NodeIndex> nodes;
  state.services[service].on_node.for_each(
      [&](NodeIndex node, int tasks) { nodes.insert(nodes.end(), at(tasks), node); });
  return nodes;
}

/// A leaf whose nodes cannot take a task keeps one of them, because its branch still gets a share.
std::vector<NodeIndex> nodes_in_reach(const State& whole, ServiceIndex service) {
  const View& view = whole.layout->view_of(service);
  const std::size_t most = at(std::max(1, whole.services[service].replicas));
  // Each leaf has a heap with its worst node on top.
  IndexedVector<BranchIndex, std::vector<std::pair<int, NodeIndex>>> best(view.branches.size());
  IndexedVector<BranchIndex, bool> seen(view.branches.size(), false);
  std::vector<NodeIndex> nodes = nodes_of_tasks(whole, service);
  Filters filters(whole, service);
  for (const NodeIndex node : whole.nodes.indices()) {
    std::vector<std::pair<int, NodeIndex>>& heap = best[view.leaf[node]];
    if (heap.size() == most && whole.nodes[node].total >= heap.front().first) continue;
    if (!seen[view.leaf[node]]) nodes.push_back(node);
    seen[view.leaf[node]] = true;
    if (whole.services[service].on_node[node] > 0 || !filters.pass(node)) continue;
    if (heap.size() == most) {
      std::pop_heap(heap.begin(), heap.end());
      heap.pop_back();
    }
    heap.emplace_back(whole.nodes[node].total, node);
    std::push_heap(heap.begin(), heap.end());
  }
  for (const std::vector<std::pair<int, NodeIndex>>& heap : best)
    for (const auto& [total, node] : heap) nodes.push_back(node);
  std::ranges::sort(nodes);
  nodes.erase(std::unique(nodes.begin(), nodes.end()), nodes.end());
  return nodes;
}

}  // namespace

Excerpt::Excerpt(const State& whole, ServiceIndex service) : service_(service), nodes_(nodes_in_reach(whole, service)) {
  const View& view = whole.layout->view_of(service);
  layout_.guards_convergence = whole.layout->guards_convergence;
  layout_.services.push_back(whole.layout->services[service]);
  layout_.view_numbers.push_back(0);
  View& own = layout_.views.emplace_back();
  own.branches = view.branches;
  layout_.nodes.resize(nodes_.size());
  std::vector<NodeIndex> tasks;
  for (const NodeIndex here : layout_.nodes.indices()) {
    const NodeIndex node = nodes_[at(here.value())];
    layout_.nodes[here].generic = whole.layout->nodes[node].generic;
    own.constraint.push_back(view.constraint[node]);
    own.platform.push_back(view.platform[node]);
    own.leaf.push_back(view.leaf[node]);
    tasks.insert(tasks.end(), at(whole.services[service].on_node[node]), here);
  }
  state_ = start(layout_, 1);
  state_.chose = true;
  resume_service(state_, kService, tasks);
  for (const NodeIndex here : layout_.nodes.indices()) {
    const NodeIndex node = nodes_[at(here.value())];
    const NodeUse& use = whole.uses[node];
    state_.nodes[here] = whole.nodes[node];
    state_.uses[here] = {use.nano_cpus, use.memory, use.generic, use.ports, std::move(state_.uses[here].tasks)};
  }
}

void Excerpt::apply(const State& after, State& whole) const {
  for (const Slot& slot : std::exchange(whole.services[service_].slots, {})) {
    abandon(whole, slot.task);
    release(whole, slot.task);
  }
  std::vector<NodeIndex> nodes = nodes_of_tasks(after, kService);
  for (NodeIndex& node : nodes) node = nodes_[at(node.value())];
  resume_service(whole, service_, nodes);
}

}  // namespace planner::placement
