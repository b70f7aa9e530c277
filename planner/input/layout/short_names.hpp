#pragma once
// Lists the keys that a table [services.NAME] takes for the settings of Compose.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/docker/compose_keys.hpp"

namespace planner::layout {

struct ShortName {
  std::string_view name;
  std::string_view path;         // of the key in a service of a compose file
  std::string_view remark = {};  // for the reference page
};

inline constexpr ShortName kShortNames[] = {
    {"env", "environment"},
    {"labels", "deploy.labels", "Without a Swarm, they are the labels of the containers."},
    {"limit", "deploy.resources.limits"},
    {"max_per_node", "deploy.placement.max_replicas_per_node"},
    {"memory", "mem_limit", "Like `cpus`, it is a limit, as in `docker run`. Only `reserve` counts for capacity."},
    {"reserve", "deploy.resources.reservations", "`generic = { gpu = 1 }` in it stands for `generic_resources`."},
    {"restart", "deploy.restart_policy", "A string, such as \"always\", is Compose's `restart`."},
    {"rollback", "deploy.rollback_config"},
    {"update", "deploy.update_config"},
    {"where", "deploy.placement.constraints", "One string is enough. It chooses among the nodes of `on`."},
};

/// Returns the keys of Compose that may stand directly in a service: those of a service, of its `deploy`, and of
/// `placement` and `resources` in that.
const std::vector<const docker::KeyBranch*>& direct_compose_keys();

/// Returns the one with this name, or null.
const docker::KeyBranch* direct_compose_key(std::string_view name);

/// Returns the path in a service of Compose for a short name or a direct key, and an empty text for any other key.
std::string_view compose_path_of(std::string_view key);

/// Returns the name that all spellings of one setting share: "deploy.replicas" for replicas, scale and per_zone.
/// `key` is a key of a service in the spec, or a path in a service of Compose.
std::string_view setting_of(std::string_view key);

}  // namespace planner::layout
