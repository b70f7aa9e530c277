// Drains nodes, and forces the updates that keep services running meanwhile.
#pragma once

#include <functional>
#include <set>
#include <string>

#include "cli/applying/operation.hpp"

namespace cli {
inline namespace applying {

/// Pauses the nodes, so that they get no new task, moves the tasks that must not wait for the drain, and drains the
/// nodes.
void drain_nodes(Operation& operation, planner::apply::Action action);

/// Returns a problem for each service that still has a task on one of the nodes, and for each node that is not drained.
Operation::Problems find_undrained(const Operation& operation, const std::set<std::string>& node_ids);

/// Forces an update of each service in Expectation::had whose task Swarm has not replaced.
void restart_lost_tasks(Operation& operation);

/// Forces an update if that is safe. Calls `announce` before it.
void spread_again(Operation& operation, const std::string& service, const std::function<void()>& announce);

/// Gives services their own update policy again, also after an earlier run was interrupted.
void restore_policies(Operation& operation);

}  // namespace applying
}  // namespace cli
