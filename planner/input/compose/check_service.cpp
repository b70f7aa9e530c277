// These checks are the last step before a service is read. They report values that no plan can use, and remove the keys
// that would contradict others in the stack.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "planner/base/docker/constraint.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/names.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/steps.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::compose {
namespace {

void check_service_name(Conversion& conversion, const yaml::YamlField& service) {
  const std::string full = stackfile::deployed_name(conversion.stack, service.key);
  if (!docker::is_service_name(full))
    conversion.beyond_swarm(
        service.value, "services." + service.key,
        fmt::format("Swarm refuses the service name {}: it allows letters, digits, - and _, no dots, and at most {} "
                    "characters together with the stack's name",
                    full, docker::kLongestServiceName),
        "give the service another name");
}

/// Returns the value of the key, or null if the value is missing or contains a variable.
const yaml::YamlValue* fixed_value(const yaml::YamlValue* map, std::string_view key) {
  const yaml::YamlValue* value = map == nullptr ? nullptr : map->get(key);
  return value == nullptr || docker::holds_variable(value->text) ? nullptr : value;
}

void check_durations(Conversion& conversion, const yaml::YamlValue* map, const std::string& path,
                     std::initializer_list<std::string_view> keys) {
  for (const std::string_view key : keys)
    if (const yaml::YamlValue* value = fixed_value(map, key);
        value != nullptr && !docker::parse_docker_duration(value->text))
      conversion.error(*value, fmt::format("{}.{}", path, key),
                       fmt::format("\"{}\" is not a duration such as 10s or 1m30s", value->text));
}

void check_grants(Conversion& conversion, const yaml::YamlValue* grants, const std::string& path) {
  if (grants == nullptr) return;
  for (const yaml::YamlValue& item : grants->items)
    if (const yaml::YamlValue* source = item.get("source");
        item.is_mapping() && (source == nullptr || source->text.empty()))
      conversion.error(item, path, "an entry without source");
}

/// The first item of a health check's list says how to run the others. Only Compose ignores a check without that item.
void check_test(Conversion& conversion, const yaml::YamlValue& test, const std::string& path) {
  if (test.items.empty() || docker::holds_variable(test.items.front().text)) return;
  const std::string& kind = test.items.front().text;
  if (kind != "CMD" && kind != "CMD-SHELL" && kind != "NONE")
    return conversion.error(
        test.items.front(), path,
        fmt::format("a list must start with CMD, CMD-SHELL or NONE, not with {}: otherwise no engine "
                    "runs the check, and Swarm waits forever for its result",
                    kind),
        "write CMD as the first item, or write the command as one text, which a shell runs");
  if (kind == "CMD" && test.items.size() == 1)
    conversion.error(test.items.front(), path, "CMD without a command: it crashes the engines that run it",
                     "add the command and its arguments as further items");
}

void check_health(Conversion& conversion, yaml::YamlValue& health, const std::string& path) {
  const yaml::YamlValue* disable = fixed_value(&health, "disable");
  if (disable != nullptr && docker::docker_boolean(disable->text) == true)
    if (const std::optional<yaml::YamlValue> test = yaml::take(health, "test"))
      conversion.left_out(*test, path + ".test", "disable: true is also set and takes precedence");
  if (const yaml::YamlValue* test = health.get("test")) check_test(conversion, *test, path + ".test");
  check_durations(conversion, &health, path, {"interval", "timeout", "start_period"});
}

/// Replaces a variable by its default, because the plan depends on the mode. Returns the mode.
std::string settle_mode(Conversion& conversion, yaml::YamlValue& deploy, const std::string& path) {
  yaml::YamlValue* mode = yaml::value_in(deploy, "mode");
  if (mode == nullptr) return "replicated";
  conversion.use_default(*mode, path, docker::Form::service_mode);
  if (mode->text.empty()) mode->text = "replicated";
  constexpr std::array<std::string_view, 4> modes{"replicated", "global", "replicated-job", "global-job"};
  if (docker::holds_variable(mode->text))
    conversion.error(*mode, path, "the mode is known only at deploy time, and the plan depends on it",
                     "give the variable a default that is a mode, or set it now with --env-file FILE or --interpolate");
  else if (std::ranges::find(modes, mode->text) == modes.end())
    conversion.error(*mode, path, fmt::format("\"{}\" is not one of {}", mode->text, fmt::join(modes, ", ")));
  return mode->text;
}

void check_count(Conversion& conversion, const yaml::YamlValue* count, const std::string& path) {
  if (count != nullptr && !docker::docker_integer(*count))
    conversion.error(*count, path, fmt::format("{} is more than any Swarm can run", count->text),
                     "write a whole number, 0 or more");
}

void check_replicas(Conversion& conversion, const yaml::YamlValue& deploy, bool global, const std::string& path) {
  if (const yaml::YamlValue* replicas = deploy.get("replicas"); replicas != nullptr && global)
    conversion.error(*replicas, path, "a global service has no replicas: docker stack deploy refuses the combination");
  const yaml::YamlValue* count = fixed_value(&deploy, "replicas");
  if (count != nullptr && docker::docker_integer(*count).value_or(0) < 0)
    conversion.error(*count, path, "a negative number of replicas");
  check_count(conversion, count, path);
}

void check_placement(Conversion& conversion, yaml::YamlValue& placement, const std::string& path) {
  if (const yaml::YamlValue* constraints = placement.get("constraints"))
    for (const yaml::YamlValue& item : constraints->items)
      if (!docker::holds_variable(item.text) && !docker::parse_constraint(docker::literal_of(item.text)))
        conversion.error(item, path + ".constraints",
                         fmt::format("\"{}\" is not a constraint that Swarm can read", item.text),
                         item.where.file <= 0 && item.text.find('=') == std::string::npos
                             ? "write KEY == VALUE or KEY != VALUE. For locations, use the key `regions` instead"
                             : "write KEY == VALUE or KEY != VALUE; a single = is not an operator");
  if (yaml::YamlValue* preferences = yaml::value_in(placement, "preferences"))
    std::erase_if(preferences->items, [&](const yaml::YamlValue& item) {
      constexpr std::string_view prefix = "node.labels.";
      const yaml::YamlValue* spread = item.get("spread");
      const std::string text = spread == nullptr ? std::string() : spread->text;
      if (text.starts_with(prefix) && text.size() > prefix.size()) return false;
      conversion.lost(item, path + ".preferences",
                      fmt::format("{}: only node.labels.NAME is supported", text.empty() ? "no spread" : text));
      return true;
    });
  check_count(conversion, fixed_value(&placement, "max_replicas_per_node"), path + ".max_replicas_per_node");
}

void check_resources(Conversion& conversion, const yaml::YamlValue* given, const std::string& path) {
  if (const yaml::YamlValue* cpus = fixed_value(given, "cpus");
      cpus != nullptr && !docker::docker_processors(cpus->text))
    conversion.error(*cpus, path + ".cpus", fmt::format("\"{}\" is not a number of processors", cpus->text));
  if (const yaml::YamlValue* size = fixed_value(given, "memory"); size != nullptr && !docker::docker_size(size->text))
    conversion.error(*size, path + ".memory", fmt::format("\"{}\" is not a size", size->text),
                     "write a number with the unit k, m or g, such as 512m. Docker's units are powers of 1024");
}

void check_policies(Conversion& conversion, yaml::YamlValue& deploy, bool job, const std::string& path) {
  for (const std::string_view key : {"update_config", "rollback_config"}) {
    const std::string here = fmt::format("{}.{}", path, key);
    if (const std::optional<yaml::YamlValue> policy = job ? yaml::take(deploy, key) : std::nullopt)
      conversion.left_out(*policy, here,
                          key == "update_config" ? "engines refuse it: \"Jobs may not have an update config\""
                                                 : "a job is never updated, so there is nothing to roll back");
    check_durations(conversion, deploy.get(key), here, {"delay", "monitor"});
  }
  check_durations(conversion, deploy.get("restart_policy"), path + ".restart_policy", {"delay", "window"});
}

void check_deploy(Conversion& conversion, yaml::YamlValue& deploy, const std::string& path) {
  const std::string mode = settle_mode(conversion, deploy, path + ".mode");
  check_replicas(conversion, deploy, mode.starts_with("global"), path + ".replicas");
  if (yaml::YamlValue* placement = yaml::value_in(deploy, "placement"))
    check_placement(conversion, *placement, path + ".placement");
  if (const yaml::YamlValue* resources = deploy.get("resources"))
    for (const std::string_view key : {"limits", "reservations"})
      check_resources(conversion, resources->get(key), fmt::format("{}.resources.{}", path, key));
  check_policies(conversion, deploy, mode.ends_with("-job"), path);
}

}  // namespace

void check_service(Conversion& conversion, yaml::YamlField& service) {
  const std::string path = "services." + service.key;
  yaml::YamlValue& tree = service.value;
  check_service_name(conversion, service);
  check_grants(conversion, tree.get("secrets"), path + ".secrets");
  check_grants(conversion, tree.get("configs"), path + ".configs");
  if (yaml::YamlValue* health = yaml::value_in(tree, "healthcheck"))
    check_health(conversion, *health, path + ".healthcheck");
  check_durations(conversion, &tree, path, {"stop_grace_period"});
  if (yaml::YamlValue* deploy = yaml::value_in(tree, "deploy")) check_deploy(conversion, *deploy, path + ".deploy");
}

}  // namespace planner::compose
