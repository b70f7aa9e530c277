#pragma once
// Says when swarmplan itself keeps tasks off the managers, and words the line that changes it. The report, `lint`,
// `plan` and `migrate` all use these words.
#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <string_view>

#include "planner/base/model/cluster.hpp"

namespace planner::application {

inline constexpr std::string_view kWhyManagersAreIdle = "the managers run no tasks, because the spec has a worker";
inline constexpr std::string_view kLineForActiveManagers = R"(on = ["manager", "worker"])";

/// Returns true if no manager runs tasks, and the spec has not asked for that.
inline bool has_idle_managers(const model::Cluster& cluster) {
  const auto is_chosen = [](const model::Pool& pool) {
    return pool.role == model::Role::manager && !pool.is_drained_by_default;
  };
  return std::ranges::any_of(cluster.topology.pools, &model::Pool::is_drained_by_default) &&
         std::ranges::none_of(cluster.topology.pools, is_chosen);
}

/// Returns true if those managers are at least half of the nodes that could run tasks.
inline bool has_many_idle_managers(const model::Cluster& cluster) {
  const model::RoleCounts nodes = model::count_roles(cluster.topology);
  return has_idle_managers(cluster) && nodes.manager >= nodes.worker;
}

inline std::string idle_managers_sentence() {
  return fmt::format(
      "The managers run no tasks, because the spec has a worker. To let them, add this to the table [stack]: {}",
      kLineForActiveManagers);
}

}  // namespace planner::application
