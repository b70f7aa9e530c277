// Merges the spec over the compose files like an override file. Where Compose would then refuse two keys for one
// setting, the spec's key replaces the earlier one.
#include <algorithm>
#include <utility>

#include "planner/base/docker/rival_keys.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

/// A key of a service, which may be missing.
struct KeyInService {
  yaml::YamlValue* mapping = nullptr;
  std::string key;

  KeyInService(yaml::YamlValue& service, std::string_view path) : mapping(&service) {
    std::vector<std::string> keys = docker::split_template(path, '.');
    key = keys.back();
    keys.pop_back();
    for (const std::string& outer : keys) mapping = mapping == nullptr ? nullptr : yaml::value_in(*mapping, outer);
  }

  yaml::YamlValue* value() const { return mapping == nullptr ? nullptr : yaml::value_in(*mapping, key); }
  void remove() const {
    if (mapping != nullptr) yaml::take(*mapping, key);
  }

  /// Returns true if this key is in the spec, and the other one in a compose file or in a base of that spec.
  bool replaces(const KeyInService& other) const {
    if (value() == nullptr || other.value() == nullptr) return false;
    const int own = value()->where.file, earlier = other.value()->where.file;
    return own <= 0 && (earlier > 0 || earlier < own);
  }
};

void drop_replaced_rivals(yaml::YamlValue& service) {
  for (const docker::RivalKey& rival : docker::kRivalKeys) {
    const KeyInService key(service, rival.key), setting(service, rival.setting);
    if (setting.replaces(key))
      key.remove();
    else if (key.replaces(setting) && (rival.is_refused_together || setting.value()->where.file < 0))
      setting.remove();
  }
  const KeyInService test(service, "healthcheck.test"), disable(service, "healthcheck.disable");
  if (test.replaces(disable)) disable.remove();
}

/// A service is either global or has replicas.
void drop_replaced_scale(yaml::YamlValue& service, const model::Service& spec) {
  const KeyInService mode(service, "deploy.mode");
  for (const std::string_view path : {"deploy.replicas", "scale"}) {
    const KeyInService count(service, path);
    const bool is_global = mode.value() != nullptr && mode.value()->text.starts_with("global");
    if (spec.per_zone || spec.is_global() || (is_global && mode.replaces(count)))
      count.remove();
    else if (is_global && count.replaces(mode))
      mode.value()->text = model::mode_of(false, mode.value()->text.ends_with("-job"));
  }
}

}  // namespace

bool merge_spec(Conversion& conversion, yaml::YamlValue& root, const model::Cluster& cluster,
                const model::StackSource& stack) {
  if (cluster.services.empty() && stack.objects.entries.empty()) return true;
  yaml::YamlValue over = stack.objects;
  yaml::YamlValue& services = yaml::mapping_in(over, "services");
  for (const model::Service& service : cluster.services) {
    services.entries.push_back({service.name, service.where, service.compose_keys->tree});
    // The replicas of the spec count the tasks of a Swarm, and not the containers of one host.
    if (conversion.on_hosts && service.compose_keys->is_written_as("deploy.replicas", "replicas"))
      KeyInService(services.entries.back().value, "deploy.replicas").remove();
  }
  if (!convert_to_long_form(conversion, over)) return false;
  merge_compose(root, std::move(over), &conversion);
  for (const model::Service& service : cluster.services) {
    yaml::YamlValue& merged = yaml::mapping_in(yaml::mapping_in(root, "services"), service.name);
    drop_replaced_rivals(merged);
    if (!conversion.on_hosts) drop_replaced_scale(merged, service);
  }
  return conversion.errors.empty();
}

}  // namespace planner::compose
