#include "planner/analysis/outage/nodes_now.hpp"

#include <algorithm>

#include "planner/analysis/outage/task_history.hpp"
#include "planner/input/live/live_cluster.hpp"
#include "planner/input/live/node_room.hpp"

namespace planner::outage {

bool is_lost(const live::Node& node) {
  return (live::is_down(node) || node.state == "down") && !live::is_replaced(node);
}

bool would_run(const live::RunningService& service, live::Node node) {
  node.state = node.availability = "";
  if (node.manager) node.manager->reachability.clear();
  return live::may_run(service, node);
}

NodesNow::NodesNow(const live::Swarm& dump) : dump_(dump) {
  const std::vector<std::string> names = live::node_names(dump);
  for (std::size_t i = 0; i < names.size(); ++i) {
    const Node& node = nodes_.emplace(dump.nodes[i].id, Node{&dump.nodes[i], names[i]}).first->second;
    if (is_lost(dump.nodes[i])) lost_.push_back(&node);
  }
  std::map<std::string_view, std::vector<const live::Task*>> of_service;
  for (const live::Task* task : live::all_tasks(dump)) {
    of_service[task->service].push_back(task);
    if (runs(*task)) busy_.insert(task->node);
  }
  for (const auto& [service, tasks] : of_service) add_ages_of_losses(tasks);
}

/// A table shows when a node was lost only by the age of the tasks that have replaced those that still run there.
void NodesNow::add_ages_of_losses(const std::vector<const live::Task*>& tasks) {
  for (const live::Slot& slot : live::slots_of(tasks, false))
    for (const live::Task* task : slot)
      if (task->desired == "shutdown" && task->is_running())
        ages_of_losses_[task->node] = std::max(ages_of_losses_[task->node], age_of_move(slot, *task));
}

const NodesNow::Node* NodesNow::node_of(const live::Task& task) const {
  const auto found = nodes_.find(task.node);
  return found == nodes_.end() ? nullptr : &found->second;
}

/// A manager that is Ready and Unreachable has no vote, but it runs its tasks.
bool NodesNow::runs(const live::Task& task) const {
  const Node* node = node_of(task);
  const bool stopped = node != nullptr && is_lost(*node->dumped) && node->dumped->state != "ready";
  return task.should_run() && task.is_running() && !stopped;
}

/// Swarm also keeps a new task Ready for a moment when it replaces one on a node that is down.
bool NodesNow::is_being_updated(const live::Slot& slot) const {
  const live::Task* old = task_being_replaced(slot);
  const Node* node = old == nullptr ? nullptr : node_of(*old);
  return old != nullptr && (node == nullptr || !is_lost(*node->dumped));
}

bool NodesNow::is_silent(const live::Task& task) const {
  const bool has_states = !dump_.nodes.empty() && dump_.nodes.front().source <= live::NodeSource::node_ls;
  return !has_states && task.desired == "shutdown" && task.is_running() && !busy_.contains(task.node);
}

std::int64_t NodesNow::age_of_loss(const live::Task& task) const {
  const auto age = ages_of_losses_.find(task.node);
  return age == ages_of_losses_.end() ? 0 : age->second;
}

}  // namespace planner::outage
