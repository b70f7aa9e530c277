#pragma once
// Reads the task history of one replica in a running Swarm, to tell whether the replica is being updated, why it fails,
// and when it left a node. A live::Slot lists the tasks of one replica: first the one that is meant to run, then the
// others from newest to oldest.
#include <cstdint>

#include "planner/input/live/task_slots.hpp"

namespace planner::outage {

/// Returns true if the task should run and has a node, but has not reached the state Running yet.
bool is_being_started(const live::Task& task);

/// Returns true if a task was rejected and no newer task has run.
bool was_rejected(const live::Slot& slot);

/// Returns the task that a stop-first update is stopping while the new task waits without an error, or null.
const live::Task* task_being_replaced(const live::Slot& slot);

/// Detects a replica that ran on one node and has since been rejected only by other nodes, for example because they
/// lack its image. Returns the last task that ran, or null if the history is different.
const live::Task* task_before_rejections(const live::Slot& slot);

/// Detects a replica that fails since its image changed, for example from web:1 to web:2. Returns the last task that
/// ran without an error, which has the old image, or null if the history is different.
const live::Task* task_before_new_image(const live::Slot& slot);

/// Returns how many seconds ago the replica began to run on another node after `task`, according to the table of
/// `docker service ps`. Returns -1 if the input does not show that.
std::int64_t age_of_move(const live::Slot& slot, const live::Task& task);

/// Departure says when a replica left a node that is now down, and thus whether its latest data may be on that node.
enum class Departure {
  with_loss,    // The loss of the node ended the task, or the replica has not run elsewhere since.
  before_loss,  // The replica had moved to another node long before.
  not_known,    // The replica has run elsewhere since, but the input does not show whether it moved before the loss.
};

/// Determines when the replica left `node`, which is down and on which `task` has run. A move is long before the loss
/// if it is more than an hour earlier. If the input has no timestamps, age_of_move is compared with `age_of_loss`, the
/// seconds since the node went down according to `docker service ps` (0 if it does not show them). In that case, a
/// later task that is already Shutdown on another node also gives `before_loss`.
Departure departure_of(const live::Slot& slot, const live::Task& task, const live::Node& node,
                       std::int64_t age_of_loss);

}  // namespace planner::outage
