#pragma once
// Lists the settings of a service for which Compose has two keys.
#include <string_view>

namespace planner::docker {

/// `key` stands directly in the service. It sets the same as the value at the path `setting`, or excludes that.
struct RivalKey {
  std::string_view key, setting;
  bool is_refused_together = true;  // Otherwise, Compose obeys `setting`.
};

inline constexpr RivalKey kRivalKeys[] = {
    {"cpu_quota", "deploy.resources.limits.cpus"},
    {"cpus", "deploy.resources.limits.cpus"},
    {"mem_limit", "deploy.resources.limits.memory"},
    {"mem_reservation", "deploy.resources.reservations.memory"},
    {"network_mode", "networks"},
    {"pids_limit", "deploy.resources.limits.pids"},
    {"restart", "deploy.restart_policy", false},
    {"scale", "deploy.replicas"},
};

}  // namespace planner::docker
