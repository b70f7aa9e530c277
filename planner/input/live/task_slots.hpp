#pragma once
// Groups the tasks of a running Swarm by slot, and counts how many restart attempts each slot has used. This shows
// whether Swarm would still replace a task after a node fails.
#include <map>
#include <string_view>
#include <vector>

#include "planner/input/live/swarm.hpp"

namespace planner::live {

/// Holds the task history of one replica, or of a global service on one node. A task that is meant to run comes first,
/// and the others follow from newest to oldest.
using Slot = std::vector<const Task*>;

/// Returns whether Swarm may give up replacing the service's tasks: the restart condition is "none" or "on-failure",
/// max_attempts is above 0, or the dump does not show the restart policy. The result is false for a job, and for a
/// service that is known to have 0 replicas.
bool may_be_given_up(const RunningService& service);

/// Groups the tasks of one service into slots. `global` says whether the service is in global mode.
std::vector<Slot> slots_of(const std::vector<const Task*>& tasks, bool global);

std::vector<Slot> slots_of(const RunningService& service);

/// Returns how many of the restart policy's max_attempts the slot has used. It counts the consecutive restarts that led
/// to `slot.front()`, within the policy's `window` and since the last update of the service. Where the dump cannot
/// distinguish a restart from an update, the result errs on the low side.
int restarts_used(const RunningService& service, const Slot& slot);

/// Returns whether `swarmplan snapshot` wrote the dump, which then has every task that is meant to run.
bool is_snapshot(const Swarm& dump);

bool has_tasks(const Swarm& dump);

/// Returns whether the dump covers tasks, so that a service without a task in it is really not running. The result is
/// false for a dump of only nodes and services.
bool shows_tasks(const Swarm& dump);

}  // namespace planner::live
