#include "planner/input/layout/short_names.hpp"

#include <algorithm>

#include "planner/base/docker/rival_keys.hpp"

namespace planner::layout {
namespace {

/// These keys are the spec's own, and take the place of a setting of Compose.
constexpr ShortName kOwnSettings[] = {
    {"arch", "platform"},
    {"global", "deploy.mode"},
    {"per_zone", "deploy.replicas"},
    {"spread", "deploy.placement.preferences"},
};

}  // namespace

const std::vector<const docker::KeyBranch*>& direct_compose_keys() {
  static const std::vector<const docker::KeyBranch*> keys = [] {
    const docker::KeyBranch* service = docker::compose_key_tree().entry("services")->entry("*");
    const docker::KeyBranch* deploy = service->entry("deploy");
    std::vector<const docker::KeyBranch*> all;
    for (const docker::KeyBranch* group : {service, deploy, deploy->entry("placement"), deploy->entry("resources")})
      for (const docker::KeyBranch& key : group->below)
        if (!key.name.ends_with('*') && (group != service || key.name != "labels")) all.push_back(&key);
    return all;
  }();
  return keys;
}

const docker::KeyBranch* direct_compose_key(std::string_view name) {
  const auto found = std::ranges::find(direct_compose_keys(), name, &docker::KeyBranch::name);
  return found == direct_compose_keys().end() ? nullptr : *found;
}

std::string_view compose_path_of(std::string_view key) {
  constexpr std::string_view kService = "services.*.";
  for (const ShortName& each : kShortNames)
    if (each.name == key) return each.path;
  const docker::KeyBranch* direct = direct_compose_key(key);
  return direct == nullptr ? "" : direct->key->path.substr(kService.size());
}

std::string_view setting_of(std::string_view key) {
  for (const ShortName& each : kOwnSettings)
    if (each.name == key) return each.path;
  for (const docker::RivalKey& each : docker::kRivalKeys)
    if (each.key == key) return each.setting;
  const std::string_view path = compose_path_of(key);
  return path.empty() ? key : path;
}

}  // namespace planner::layout
