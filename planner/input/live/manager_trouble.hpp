#pragma once
// Detects states of a running Swarm in which its list of managers is misleading: a stale entry of a machine that has
// rejoined, an unfinished promotion, or a recent change of leader. A Swarm holds the Swarm's nodes, services and tasks,
// parsed from the output of docker commands.
#include <string>
#include <string_view>

#include "planner/input/live/swarm.hpp"

namespace planner::live {

/// Strips the port: "10.0.0.1:2377" gives "10.0.0.1", and "[fd00::1]:2377" gives "fd00::1".
std::string host_of_endpoint(std::string_view endpoint);

/// Finds each manager whose machine has joined again as another node, and sets its `successor` to that node's id.
void mark_replaced_managers(Swarm& dump);

/// Returns whether the dump shows that the leader has just changed, or was missing.
bool leader_has_changed(const Swarm& dump);

/// Returns why no manager may be stopped, promoted or demoted before the Swarm is repaired, as one sentence that names
/// the command that shows the fix. The result is empty if there is no such reason. A manager that is simply down is not
/// such a reason.
std::string why_repair_first(const Swarm& dump);

}  // namespace planner::live
