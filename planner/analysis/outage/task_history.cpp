#include "planner/analysis/outage/task_history.hpp"

#include <algorithm>
#include <string_view>

namespace planner::outage {
namespace {

constexpr std::int64_t kLongBeforeLoss = 3600;  // The unit is seconds.

/// Returns the tasks that have run on other nodes after `task`.
live::Slot successors_of(const live::Slot& slot, const live::Task& task) {
  live::Slot later(slot.begin(), std::ranges::find(slot, &task));
  std::erase_if(later, [&](const live::Task* next) { return next->node == task.node || !next->has_run(); });
  return later;
}

}  // namespace

bool is_being_started(const live::Task& task) { return task.should_run() && task.is_placed() && !task.is_running(); }

bool was_rejected(const live::Slot& slot) {
  const auto tried = std::ranges::find_if(slot, [](const auto* task) { return task->has_run() || task->has_failed(); });
  return tried != slot.end() && (*tried)->state == "rejected";
}

const live::Task* task_being_replaced(const live::Slot& slot) {
  if (slot.size() < 2 || !slot[0]->is_held_back() || slot[0]->phase() != live::TaskPhase::preparing) return nullptr;
  return slot[1]->is_running() || slot[1]->state == "shutdown" ? slot[1] : nullptr;
}

const live::Task* task_before_rejections(const live::Slot& slot) {
  const auto last = std::ranges::find_if(slot, [](const live::Task* task) { return task->has_run(); });
  if (last == slot.end() || !was_rejected(slot)) return nullptr;
  const auto rejected_there = [&](const live::Task* task) { return task->has_failed() && task->node == (*last)->node; };
  return std::any_of(slot.begin(), last, rejected_there) ? nullptr : *last;
}

const live::Task* task_before_new_image(const live::Slot& slot) {
  const auto is_whole = [](const std::string& image) { return !image.empty() && !image.ends_with("…"); };
  const live::Task* newest = slot.front();
  if (!(was_rejected(slot) || newest->has_failed()) || !is_whole(newest->image)) return nullptr;
  const auto last = std::ranges::find_if(slot, [](const auto* task) { return task->has_run() && !task->has_failed(); });
  return last != slot.end() && is_whole((*last)->image) && (*last)->image != newest->image ? *last : nullptr;
}

std::int64_t age_of_move(const live::Slot& slot, const live::Task& task) {
  std::int64_t age = -1;
  for (const live::Task* next : successors_of(slot, task)) age = std::max(age, next->age);
  return age;
}

/// A machine that is shut down stops its tasks just before its node is Down, so the state Shutdown alone does not tell.
Departure departure_of(const live::Slot& slot, const live::Task& task, const live::Node& node,
                       std::int64_t age_of_loss) {
  const live::Slot later = successors_of(slot, task);
  if (task.is_running() || task.state == "orphaned" || later.empty()) return Departure::with_loss;
  if (const std::int64_t moved = later.back()->created; moved > 0 && node.changed > 0)
    return moved + kLongBeforeLoss < node.changed ? Departure::before_loss : Departure::with_loss;
  const bool long_ago = age_of_move(slot, task) > age_of_loss + kLongBeforeLoss;
  const bool updated_since = std::ranges::any_of(later, [](const auto* next) { return next->state == "shutdown"; });
  return long_ago || updated_since ? Departure::before_loss : Departure::not_known;
}

}  // namespace planner::outage
