#include "planner/operations/deploy/spec_differences.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

namespace planner::deploy {
namespace {

struct KnownSetting {
  std::string_view name;
  std::string_view keys;
  bool names_members = false;  // Each of its members that differs is named. Those of labels may hold variables.
};

constexpr KnownSetting kKnownSettings[] = {
    {"image", kImagePath},
    {"image", kPlatformsPath},
    {"deploy.mode", "Kind"},
    {"deploy.replicas", "Mode"},
    {"environment", "TaskTemplate/ContainerSpec/Env", true},
    {"secrets", "TaskTemplate/ContainerSpec/Secrets", true},
    {"configs", "TaskTemplate/ContainerSpec/Configs", true},
    {"volumes", kMountsPath},
    {"entrypoint", "TaskTemplate/ContainerSpec/Command"},
    {"command", "TaskTemplate/ContainerSpec/Args"},
    {"hostname", "TaskTemplate/ContainerSpec/Hostname"},
    {"extra_hosts", "TaskTemplate/ContainerSpec/Hosts"},
    {"dns", "TaskTemplate/ContainerSpec/DNSConfig/Nameservers"},
    {"dns_search", "TaskTemplate/ContainerSpec/DNSConfig/Search"},
    {"healthcheck", "TaskTemplate/ContainerSpec/Healthcheck"},
    {"labels", "TaskTemplate/ContainerSpec/Labels"},
    {"working_dir", "TaskTemplate/ContainerSpec/Dir"},
    {"user", "TaskTemplate/ContainerSpec/User"},
    {"stop_grace_period", "TaskTemplate/ContainerSpec/StopGracePeriod"},
    {"stop_signal", "TaskTemplate/ContainerSpec/StopSignal"},
    {"tty", "TaskTemplate/ContainerSpec/TTY"},
    {"stdin_open", "TaskTemplate/ContainerSpec/OpenStdin"},
    {"read_only", "TaskTemplate/ContainerSpec/ReadOnly"},
    {"credential_spec", "TaskTemplate/ContainerSpec/Privileges/CredentialSpec"},
    {"isolation", "TaskTemplate/ContainerSpec/Isolation"},
    {"init", "TaskTemplate/ContainerSpec/Init"},
    {"sysctls", "TaskTemplate/ContainerSpec/Sysctls"},
    {"cap_add", "TaskTemplate/ContainerSpec/CapabilityAdd"},
    {"cap_drop", "TaskTemplate/ContainerSpec/CapabilityDrop"},
    {"ulimits", "TaskTemplate/ContainerSpec/Ulimits"},
    {"oom_score_adj", "TaskTemplate/ContainerSpec/OomScoreAdj"},
    {"logging", "TaskTemplate/LogDriver"},
    {"networks", "TaskTemplate/Networks"},
    {"ports", "EndpointSpec/Ports"},
    {"deploy.endpoint_mode", "EndpointSpec/Mode"},
    {"deploy.resources.limits", "TaskTemplate/Resources/Limits"},
    {"deploy.resources.reservations", "TaskTemplate/Resources/Reservations"},
    {"deploy.restart_policy", "TaskTemplate/RestartPolicy"},
    {"deploy.placement.constraints", "TaskTemplate/Placement/Constraints"},
    {"deploy.placement.preferences", "TaskTemplate/Placement/Preferences"},
    {"deploy.placement.max_replicas_per_node", "TaskTemplate/Placement/MaxReplicas"},
    {"deploy.update_config", "UpdateConfig"},
    {"deploy.rollback_config", "RollbackConfig"},
    {"deploy.labels", "Labels"}};

/// Returns the keys under which two objects differ.
std::set<std::string> differing_keys(const Spec& first, const Spec& second) {
  std::set<std::string> keys;
  for (const Spec* object : {&first, &second})
    if (object->is_object())
      for (const auto& member : object->items())
        if (const SpecPath key{member.key()}; at(first, key) != at(second, key)) keys.insert(member.key());
  return keys;
}

void add_unknown_differences(const Spec& first, const Spec& second, SpecPath path, std::vector<Difference>& all) {
  path.emplace_back();
  for (const std::string& key : differing_keys(first, second)) {
    path.back() = key;
    const Spec &one = at(first, SpecPath{key}), &other = at(second, SpecPath{key});
    if ((one.is_object() || one.is_null()) && (other.is_object() || other.is_null()))
      add_unknown_differences(one, other, path, all);
    else
      all.push_back({fmt::format("{}", fmt::join(path, ".")), path});
  }
}

}  // namespace

std::vector<Difference> differences_of(const Spec& running, const Spec& requested) {
  if (running == requested) return {};
  std::vector<Difference> all;
  Spec rest_of_running = running, rest_of_requested = requested;
  const auto forget = [&](std::string_view keys) {
    set_at(rest_of_running, keys, nullptr);
    set_at(rest_of_requested, keys, nullptr);
  };
  for (const KnownSetting& setting : kKnownSettings) {
    const Spec &before = at(running, setting.keys), &after = at(requested, setting.keys);
    forget(setting.keys);
    if (before == after) continue;
    if (!setting.names_members)
      all.push_back({std::string(setting.name), path_of(setting.keys)});
    else
      for (const std::string& member : differing_keys(before, after))
        all.push_back({fmt::format("{}.{}", setting.name, member), path_of(setting.keys)});
  }
  forget("TaskTemplate/ForceUpdate");
  add_unknown_differences(rest_of_running, rest_of_requested, {}, all);
  return all;
}

Spec with_differences(Spec stored, const Spec& requested, std::span<const Difference> differences) {
  for (const Difference& difference : differences) set_at(stored, difference.path, at(requested, difference.path));
  return stored;
}

bool is_known_setting(std::string_view name) {
  return !name.empty() && std::ranges::any_of(kKnownSettings, [&](const KnownSetting& each) {
    return settings_overlap(each.name, name);
  });
}

bool settings_overlap(std::string_view first, std::string_view second) {
  if (first.size() > second.size()) std::swap(first, second);
  return second.starts_with(first) && (first.empty() || first.size() == second.size() || second[first.size()] == '.');
}

}  // namespace planner::deploy
