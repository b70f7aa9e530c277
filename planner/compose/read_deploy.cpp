#include "planner/compose/read_deploy.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "planner/docker/constraint.hpp"
#include "planner/docker/docker_values.hpp"
#include "planner/docker/duration.hpp"
#include "planner/docker/template.hpp"
#include "planner/yaml/yaml_edit.hpp"

namespace planner::compose {
namespace {

constexpr std::string_view kLabelPrefix = "node.labels.";

std::string take_text(yaml::YamlValue& map, std::string_view key) {
  const std::optional<yaml::YamlValue> value = yaml::take(map, key);
  return value ? value->text : std::string();
}

/// Reads the mapping of this key and removes it, unless `read` leaves keys in it.
template <class Read>
void take_part(yaml::YamlValue& map, std::string_view key, Read read) {
  yaml::YamlValue* part = yaml::value_in(map, key);
  if (part == nullptr) return;
  if (part->is_mapping()) read(*part);
  if (part->entries.empty()) yaml::take(map, key);
}

/// Reads a number with a variable: the stack keeps the text, and the analysis uses the default. Returns nullopt if
/// there is no default.
template <class Read>
auto read_default(Conversion& conversion, const yaml::YamlValue& written, model::Service& service, std::string_view key,
                  Read read) {
  if (!docker::holds_variable(written.text)) {
    conversion.error(written, fmt::format("services.{}.{}", service.name, key),
                     fmt::format("{} is more than any Swarm can run", written.text), "write a whole number, 0 or more");
    return decltype(read(std::string()))();
  }
  const std::optional<std::string> text = docker::default_of(written.text);
  auto number = text ? read(*text) : decltype(read(std::string()))();
  if (number && *number < 0) number.reset();
  service.at_deploy.push_back({std::string(key), written.text, number ? *text : std::string(),
                               conversion.file_of(written.where), written.where});
  conversion.rewritten(written, fmt::format("services.{}.{}", service.name, key),
                       number ? fmt::format("is known only at deploy time: the analysis uses its default, {}", *text)
                              : std::string("is known only at deploy time, and has no default for the analysis"));
  return number;
}

std::optional<int> integer_of_text(const std::string& text) {
  yaml::YamlValue value;
  value.kind = yaml::YamlValue::Kind::scalar;
  value.text = text;
  return docker::docker_integer(value);
}

void read_mode(Conversion& conversion, yaml::YamlValue& deploy, model::Service& service, const std::string& path) {
  if (const yaml::YamlField* field = deploy.find("mode")) {
    yaml::YamlValue mode = field->value;
    conversion.use_default(mode, path + ".mode", docker::Form::service_mode);
    if (mode.text.empty()) mode.text = "replicated";
    constexpr std::array<std::string_view, 4> modes{"replicated", "global", "replicated-job", "global-job"};
    if (docker::holds_variable(mode.text))
      conversion.error(
          mode, path + ".mode", "the mode is known only at deploy time, and the plan depends on it",
          "give the variable a default that is a mode, or set it now with --env-file FILE or --interpolate");
    else if (std::ranges::find(modes, mode.text) == modes.end())
      conversion.error(mode, path + ".mode", fmt::format("\"{}\" is not one of {}", mode.text, fmt::join(modes, ", ")));
    if (mode.text.starts_with("global")) service.scale = model::Scale::global;
    service.job = mode.text.ends_with("-job");
    service.scale_written = true;
    yaml::take(deploy, "mode");
  }
  yaml::YamlValue* replicas = yaml::value_in(deploy, "replicas");
  if (replicas == nullptr) return;
  if (service.scale == model::Scale::global)
    conversion.error(*replicas, path + ".replicas",
                     "a global service has no replicas: docker stack deploy refuses the combination");
  service.scale_written = true;
  const yaml::YamlValue written = *replicas;
  if (const std::optional<int> count = take_integer(deploy, "replicas")) {
    if (*count < 0) conversion.error(written, path + ".replicas", "a negative number of replicas");
    service.count = *count;
    return;
  }
  service.count =
      read_default(conversion, written, service, "deploy.replicas", integer_of_text).value_or(service.count);
}

void read_placement(Conversion& conversion, yaml::YamlValue& placement, model::Service& service,
                    const std::string& path) {
  if (const std::optional<yaml::YamlValue> constraints = yaml::take(placement, "constraints"))
    for (const yaml::YamlValue& item : constraints->items) {
      if (!docker::holds_variable(item.text) && !docker::parse_constraint(docker::literal_of(item.text)))
        conversion.error(item, path + ".constraints",
                         fmt::format("\"{}\" is not a constraint: write KEY == VALUE or KEY != VALUE", item.text));
      service.constraints.push_back(item.text);
      service.constraint_where.push_back(service.where);
    }
  if (const std::optional<yaml::YamlValue> preferences = yaml::take(placement, "preferences")) {
    service.spread_written = true;
    for (const yaml::YamlValue& item : preferences->items) {
      const yaml::YamlField* spread = item.find("spread");
      const std::string text = spread == nullptr ? std::string() : spread->value.text;
      if (text.starts_with(kLabelPrefix) && text.size() > kLabelPrefix.size())
        service.spread.push_back(text.substr(kLabelPrefix.size()));
      else
        conversion.left_out(item, path + ".preferences",
                            fmt::format("{}: only node.labels.NAME is supported", text.empty() ? "no spread" : text));
    }
  }
  service.max_per_node = take_integer(placement, "max_replicas_per_node");
  if (const yaml::YamlField* most = placement.find("max_replicas_per_node"))
    service.max_per_node =
        read_default(conversion, most->value, service, "deploy.placement.max_replicas_per_node", integer_of_text);
  if (service.max_per_node && *service.max_per_node == 0) service.max_per_node.reset();
}

/// `reserving` is the service when this reads its reservations, and null for its limits, which the analysis ignores.
std::optional<model::Resources> read_resources(Conversion& conversion, yaml::YamlValue& given, const std::string& path,
                                               model::Service* reserving) {
  model::Resources resources;
  const auto take_readable = [&](std::string_view key, auto read, std::string_view what) {
    const yaml::YamlField* field = given.find(key);
    if (field == nullptr) return decltype(read(std::string())){};
    if (docker::holds_variable(field->value.text) && reserving != nullptr)
      return read_default(conversion, field->value, *reserving, fmt::format("deploy.resources.reservations.{}", key),
                          read);
    if (docker::holds_variable(field->value.text)) return decltype(read(std::string())){};
    const yaml::YamlValue value = *yaml::take(given, key);
    auto result = read(value.text);
    if (!result)
      conversion.error(value, fmt::format("{}.{}", path, key), fmt::format("\"{}\" is not a {}", value.text, what));
    return result;
  };
  resources.cpus = take_readable(
      "cpus", [](const std::string& text) { return docker::docker_processors(text); }, "number of processors");
  resources.memory = take_readable(
      "memory", [](const std::string& text) { return docker::docker_size(text); }, "size");
  resources.pids = take_integer(given, "pids");
  if (std::optional<yaml::YamlValue> generic = yaml::take(given, "generic_resources")) {
    std::erase_if(generic->items, [&](const yaml::YamlValue& item) {
      const yaml::YamlField* spec = item.find("discrete_resource_spec");
      const yaml::YamlField* kind = spec == nullptr ? nullptr : spec->value.find("kind");
      const yaml::YamlField* value = spec == nullptr ? nullptr : spec->value.find("value");
      const std::optional<int> count = value == nullptr ? std::nullopt : docker::docker_integer(value->value);
      if (kind == nullptr || !count) return false;
      resources.generic.emplace_back(kind->value.text, *count);
      return true;
    });
    if (!generic->items.empty()) yaml::set(given, "generic_resources", std::move(*generic));
  }
  return resources;
}

model::UpdatePolicy read_update(Conversion& conversion, yaml::YamlValue& given, const std::string& path) {
  model::UpdatePolicy update;
  update.parallelism = take_integer(given, "parallelism");
  update.delay = take_duration(conversion, given, "delay", path);
  update.failure_action = take_text(given, "failure_action");
  update.monitor = take_duration(conversion, given, "monitor", path);
  update.order = take_text(given, "order");
  if (const yaml::YamlField* ratio = given.find("max_failure_ratio");
      ratio != nullptr && !docker::holds_variable(ratio->value.text))
    update.max_failure_ratio = docker::docker_number(yaml::take(given, "max_failure_ratio")->text);
  return update;
}

void leave_out_policies(Conversion& conversion, yaml::YamlValue& deploy, const std::string& path) {
  for (const std::string_view key : {"update_config", "rollback_config"})
    if (const std::optional<yaml::YamlValue> policy = yaml::take(deploy, key))
      conversion.left_out(*policy, fmt::format("{}.{}", path, key),
                          key == "update_config" ? "engines refuse it: \"Jobs may not have an update config\""
                                                 : "a job is never updated, so there is nothing to roll back");
}

}  // namespace

std::string take_duration(Conversion& conversion, yaml::YamlValue& map, std::string_view key, const std::string& path) {
  const std::optional<yaml::YamlValue> value = yaml::take(map, key);
  if (!value) return {};
  if (!docker::holds_variable(value->text) && !docker::parse_docker_duration(value->text))
    conversion.error(*value, fmt::format("{}.{}", path, key),
                     fmt::format("\"{}\" is not a duration such as 10s or 1m30s", value->text));
  return value->text;
}

std::optional<int> take_integer(yaml::YamlValue& map, std::string_view key) {
  const yaml::YamlField* field = map.find(key);
  if (field == nullptr) return std::nullopt;
  const std::optional<int> number = docker::docker_integer(field->value);
  if (number) yaml::take(map, key);
  return number;
}

void read_deploy(Conversion& conversion, yaml::YamlValue& tree, model::Service& service) {
  const std::string path = fmt::format("services.{}.deploy", service.name);
  take_part(tree, "deploy", [&](yaml::YamlValue& deploy) {
    read_mode(conversion, deploy, service, path);
    if (const std::optional<yaml::YamlValue> labels = yaml::take(deploy, "labels"))
      for (const yaml::YamlField& label : labels->entries)
        service.labels.emplace_back(label.key, docker::docker_text(label.value));
    std::ranges::sort(service.labels);
    take_part(deploy, "placement",
              [&](yaml::YamlValue& placement) { read_placement(conversion, placement, service, path + ".placement"); });
    take_part(deploy, "resources", [&](yaml::YamlValue& resources) {
      take_part(resources, "limits", [&](yaml::YamlValue& limits) {
        service.limit = read_resources(conversion, limits, path + ".resources.limits", nullptr);
      });
      take_part(resources, "reservations", [&](yaml::YamlValue& reservations) {
        service.reserve = read_resources(conversion, reservations, path + ".resources.reservations", &service);
      });
    });
    if (service.job) leave_out_policies(conversion, deploy, path);
    take_part(deploy, "update_config", [&](yaml::YamlValue& update) {
      service.update = read_update(conversion, update, path + ".update_config");
    });
    take_part(deploy, "rollback_config", [&](yaml::YamlValue& rollback) {
      service.rollback = read_update(conversion, rollback, path + ".rollback_config");
    });
    take_part(deploy, "restart_policy", [&](yaml::YamlValue& restart) {
      model::RestartPolicy policy;
      policy.condition = take_text(restart, "condition");
      policy.delay = take_duration(conversion, restart, "delay", path + ".restart_policy");
      policy.window = take_duration(conversion, restart, "window", path + ".restart_policy");
      policy.max_attempts = take_integer(restart, "max_attempts");
      service.restart = std::move(policy);
    });
  });
}

}  // namespace planner::compose
