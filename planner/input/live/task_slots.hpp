#pragma once
// Groups the tasks of a running Swarm by slot, and counts how many restart attempts each slot has used. This shows
// whether Swarm would still replace a task after a node fails. A Dump holds the Swarm's nodes, services (DumpedService)
// and tasks (DumpedTask), parsed from the output of docker commands.
#include <map>
#include <string_view>
#include <vector>

#include "planner/input/live/dump.hpp"

namespace planner::live {

/// Holds the task history of one replica, or of a global service on one node. A task that is meant to run comes first,
/// and the others follow from newest to oldest.
using Slot = std::vector<const DumpedTask*>;

/// Returns true unless the task's desired state is "shutdown", "remove" or "complete".
bool is_meant_to_run(const DumpedTask& task);

/// Returns whether Swarm may give up replacing the service's tasks: the restart condition is "none" or "on-failure",
/// max_attempts is above 0, or the dump does not show the restart policy. The result is false for a job, and for a
/// service that is known to have 0 replicas.
bool may_be_given_up(const DumpedService& service);

/// Groups the tasks of one service into slots. `global` says whether the service is in global mode.
std::vector<Slot> slots_of(const std::vector<const DumpedTask*>& tasks, bool global);

/// Returns the slots of each service for which may_be_given_up() is true, keyed by service id.
std::map<std::string_view, std::vector<Slot>> slots_by_service(const Dump& dump);

/// Returns how many of the restart policy's max_attempts the slot has used. It counts the consecutive restarts that led
/// to `slot.front()`, within the policy's `window` and since the last update of the service. Where the dump cannot
/// distinguish a restart from an update, the result errs on the low side.
int restarts_used(const DumpedService& service, const Slot& slot);

/// Returns whether `swarmplan snapshot` wrote the dump, which then has every task that is meant to run.
bool is_snapshot(const Dump& dump);

/// Returns whether the dump covers tasks, so that a service without a task in it is really not running. The result is
/// false for a dump of only nodes and services.
bool shows_tasks(const Dump& dump);

}  // namespace planner::live
