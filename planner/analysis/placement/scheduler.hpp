#pragma once
// The life of a task: it is created for a slot of its service, waits for the scheduler, and is stopped. The scheduler
// tries to place every pending task until nothing changes.
#include "planner/analysis/placement/state.hpp"

namespace planner::placement {

/// Creates a task for the slot with this number and adds it to the scheduler's queue. A task of a global service waits
/// for its own node.
TaskIndex new_task(State& state, ServiceIndex service, int slot);

/// Replaces the task of the slot with a new one.
void fill_slot(State& state, ServiceIndex service, Slot& slot);

Slot* find_slot(ServiceState& service, int number);

/// Stops tasks that are no longer wanted and frees their resources, if their node can confirm it.
void stop_abandoned(State& state, NodeIndex node);

/// The same for single tasks.
void stop(State& state, const std::vector<TaskIndex>& tasks);

/// Tasks of global services come first, each on its own node; then all others, by service and version. Tasks without a
/// node wait for the next run. One follows every change of a node, every finished task, and every new explanation on a
/// pending task; so the final explanation covers all nodes.
void schedule(State& state);

}  // namespace planner::placement
