#pragma once
// Explains why managers stop running tasks although the user has not asked for it. `swarmplan migrate` and
// `swarmplan plan` share this code, so that they give the same advice.
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::migration {

/// Describes the Swarm on one side of a change.
struct TaskHosts {
  std::vector<std::string> active_managers = {}, drained_managers = {};
  bool has_workers = false;
};

TaskHosts task_hosts_of(const model::Topology& topology);

/// Returns true if the spec has `on` under [stack], so that no default decides whether its managers run tasks.
bool chooses_roles(const model::Cluster& cluster);

/// Returns the cause and the line that prevents it, in whole sentences, if the default of a spec with workers drains
/// active managers. Otherwise the text is empty.
std::string why_managers_drain(const TaskHosts& before, const TaskHosts& after);

}  // namespace planner::migration
