#include "planner/analysis/outage/running_tasks.hpp"

#include <algorithm>

#include "planner/analysis/outage/task_history.hpp"

namespace planner::outage {
namespace {

void add_earlier_node(const NodesNow& nodes, const live::Slot& slot, ServiceNow& service) {
  const live::Task* last = task_before_rejections(slot);
  if (last == nullptr) return;
  const NodesNow::Node* node = nodes.node_of(*last);
  if (node == nullptr)
    service.ran_on = {last->node};
  else if (const std::string& availability = node->dumped->availability; !is_lost(*node->dumped))
    service.ran_on = {node->name, availability == "drain" || availability == "pause"};
}

}  // namespace

void add_tasks(const NodesNow& nodes, const std::vector<live::Slot>& slots, ServiceNow& service) {
  int starting = 0, rejected = 0, tried = 0;
  bool waits = false;
  for (const live::Slot& slot : slots) {
    const bool has_running = std::ranges::any_of(slot, [&](const live::Task* task) { return nodes.runs(*task); });
    for (const live::Task* task : slot)  // In an update, a task may wait beside one that runs.
      if (task->should_run() && task->phase() <= live::TaskPhase::pending) {
        add_error({task}, service);
        waits = true;
        if (has_running && task->has_no_suitable_node()) service.update_waits = true;
      }
    if (has_running || nodes.is_being_updated(slot)) {
      ++service.running;
      continue;
    }
    if (!slot.front()->is_meant_to_run() && !slot.front()->has_failed()) continue;
    add_error(slot, service);
    add_earlier_node(nodes, slot, service);
    ++tried;
    if (is_being_started(*slot.front())) ++starting;
    if (was_rejected(slot)) ++rejected;
  }
  if (service.running > 0 && service.running >= service.wanted && !waits) service.error.clear();
  service.starting = starting > 0 && service.error.empty() && service.running + starting >= service.wanted;
  service.rejected = service.is_down() && rejected > 0 && rejected == tried;
}

void add_error(const live::Slot& slot, ServiceNow& service) {
  const live::Task& task = *slot.front();
  service.unallocated = service.unallocated || (task.should_run() && task.state == "new");
  if (task.is_pending() && !task.error.empty()) {
    service.error = task.error;
    return;
  }
  const auto recent = std::span(slot).first(std::min<std::size_t>(slot.size(), 2));
  const auto failed = std::ranges::find_if(recent, &live::Task::has_failed);
  if (failed != recent.end() && service.error.empty()) service.error = (*failed)->error;
}

void add_earlier_image(const std::vector<live::Slot>& slots, ServiceNow& service) {
  for (const live::Slot& slot : slots)
    if (const live::Task* earlier = task_before_new_image(slot)) {
      service.image = slot.front()->image;
      service.earlier_image = earlier->image;
    }
}

}  // namespace planner::outage
