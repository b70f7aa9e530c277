#include "planner/analysis/migration/drained_managers.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "planner/analysis/application/idle_managers.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::migration {

TaskHosts task_hosts_of(const model::Topology& topology) {
  TaskHosts hosts{.has_workers = std::ranges::count(topology.pools, model::Role::worker, &model::Pool::role) > 0};
  for (const model::Node& node : topology.nodes) {
    const model::Pool& pool = topology.pools[node.pool];
    if (pool.role != model::Role::manager) continue;
    if (pool.availability == model::Availability::active) hosts.active_managers.push_back(node.id);
    if (pool.availability == model::Availability::drain) hosts.drained_managers.push_back(node.id);
  }
  return hosts;
}

bool chooses_roles(const model::Cluster& cluster) {
  return std::ranges::any_of(cluster.stacks, [](const model::StackSource& stack) { return !stack.on.empty(); });
}

std::string why_managers_drain(const TaskHosts& before, const TaskHosts& after) {
  // The default drains all managers, so a spec that keeps one active drains the others on purpose.
  if (!after.has_workers || !after.active_managers.empty()) return "";
  std::vector<std::string> names;
  std::ranges::copy_if(after.drained_managers, std::back_inserter(names),
                       [&](const std::string& name) { return std::ranges::count(before.active_managers, name) > 0; });
  if (names.empty()) return "";
  return fmt::format(
      "If a spec has a worker, its managers are drained by default, and its services run only on workers. That takes "
      "all tasks off {}. To keep them there, remove availability = \"drain\" if they have it, and add this line to "
      "[stack]: {}",
      text::enumerate(names), application::kLineForActiveManagers);
}

}  // namespace planner::migration
