// Gives each member of a store the reservations and the limits of the old server.
#include <fmt/format.h>

#include <cstdint>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/edits/recipes/fitting.hpp"

namespace planner::recipes {
namespace {

/// A variable counts as its default. Docker reads 0 as no limit.
bool is_too_small(const yaml::YamlValue& memory, const Companion& companion) {
  constexpr std::int64_t kMebibyte = std::int64_t{1} << 20;
  const std::int64_t bytes = docker::docker_size(docker::default_of(memory.text).value_or("")).value_or(0);
  return bytes > 0 && bytes < companion.least_limit_mib * kMebibyte;
}

/// Removes the limit from `limits`, and gives it back to the old service.
void leave_limit(Fitting& fitting, yaml::YamlValue& limits, const std::string& key) {
  if (std::optional<yaml::YamlValue> value = yaml::take(limits, key))
    fitting.old.leave({OldSetting::Kind::key,
                       "deploy.resources.limits." + key,
                       {"deploy", "resources", "limits", key},
                       std::move(*value)});
}

void fit_limits(Fitting& fitting, yaml::YamlValue& limits, const Companion& companion) {
  leave_limit(fitting, limits, "pids");  // A member has more processes and threads than the old server had.
  const yaml::YamlValue* memory = limits.get("memory");
  if (memory == nullptr) return;
  if (is_too_small(*memory, companion)) return leave_limit(fitting, limits, "memory");
  fitting.warn(fmt::format(
      "Each member has the memory limit of {}, and {} takes about {} MiB of it. Raise the limit if it was tight.",
      fitting.old.name(), companion.name, companion.takes_mib));
}

}  // namespace

void fit_resources(Fitting& fitting, const Companion& companion) {
  std::optional<OldSetting> resources = fitting.old.take(OldSetting::Kind::key, "deploy.resources");
  if (!resources) return;
  if (yaml::YamlValue* limits = yaml::value_in(resources->value, "limits")) {
    fit_limits(fitting, *limits, companion);
    if (yaml::is_empty(*limits)) yaml::take(resources->value, "limits");
  }
  if (yaml::is_empty(resources->value)) return;
  for (RecipeStack::Path member : fitting.members()) {
    member.emplace_back("deploy");
    fitting.stack.set(member, "resources", resources->value);
  }
}

}  // namespace planner::recipes
