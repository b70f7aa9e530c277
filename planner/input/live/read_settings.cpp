// Reads the `Spec` of a service in a dump. Source: github.com/moby/moby api/types/swarm.
#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/swarm_defaults.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/live/dump_parts.hpp"
#include "planner/input/live/stack_form.hpp"

namespace planner::live {
namespace {

/// Docker leaves out an empty text and 0, or prints them, for a setting that has its default.
model::Text text_if_any(const JsonValue& value) { return value.text.empty() ? model::Text() : value.text; }
model::Count count_from(std::int64_t number, std::int64_t least = 1) {
  return number < least ? model::Count() : number;
}
model::Text duration_in(const JsonValue& value) {
  return value.number == 0 ? model::Text() : duration_text(value.number);
}

std::vector<model::Text> values_in(const JsonValue& list) {
  std::vector<std::string> texts = texts_in(list);
  return {std::make_move_iterator(texts.begin()), std::make_move_iterator(texts.end())};
}

/// "PASSWORD=x", or "PASSWORD" in a snapshot without values.
std::vector<model::Pair> read_environment(const JsonValue& list) {
  std::vector<model::Pair> result;
  result.reserve(list.items.size());
  for (const JsonValue& item : list.items) {
    const std::size_t equals = item.text.find('=');
    result.push_back({item.text.substr(0, equals)});
    if (equals != std::string::npos) result.back().value = item.text.substr(equals + 1);
  }
  std::ranges::sort(result, {}, [](const model::Pair& each) { return std::tie(*each.name, *each.value); });
  return result;
}

/// Without the labels that docker stack deploy adds.
model::Labels own_labels(const JsonValue& object) {
  model::Labels labels = pairs_in(object);
  std::erase_if(labels, [](const auto& label) { return label.first.starts_with("com.docker.stack."); });
  return labels;
}

std::vector<model::FileGrant> read_grants(const JsonValue& list, std::string_view name_key) {
  std::vector<model::FileGrant> result;
  for (const JsonValue& item : list.items)
    if (const JsonValue& file = item["File"]; file.is_object())
      result.push_back(
          {item[name_key].text, file["Name"].text, file["UID"].text, file["GID"].text, count_in(file["Mode"])});
  return result;
}

model::PortMapping read_port(const JsonValue& given) {
  model::PortMapping port{count_in(given["TargetPort"])};
  if (const int published = count_in(given["PublishedPort"]); published > 0) port.published = published;
  if (!given["Protocol"].text.empty()) port.protocol = given["Protocol"].text;
  if (!given["PublishMode"].text.empty()) port.mode = given["PublishMode"].text;
  return port;
}

model::Healthcheck read_healthcheck(const JsonValue& check) {
  model::Healthcheck health{values_in(check["Test"]), duration_in(check["Interval"]), duration_in(check["Timeout"]),
                            duration_in(check["StartPeriod"])};
  if (const int retries = count_in(check["Retries"]); retries > 0) health.retries = retries;
  return health;
}

model::Resources read_resources(const JsonValue& given, std::int64_t least_nano_cpus, std::int64_t least_memory) {
  model::Resources resources{.memory = count_from(given["MemoryBytes"].number, least_memory),
                             .pids = count_from(given["Pids"].number)};
  if (const std::int64_t nano = given["NanoCPUs"].number; nano >= least_nano_cpus)
    resources.cpus = static_cast<double>(nano) / 1e9;
  for (const auto& [kind, amount] : read_generic(given["GenericResources"]))
    resources.generic.push_back({kind, amount});
  return resources;
}

model::UpdatePolicy read_update(const JsonValue& policy) {
  model::UpdatePolicy update{.delay = duration_in(policy["Delay"]),
                             .failure_action = text_if_any(policy["FailureAction"]),
                             .monitor = duration_in(policy["Monitor"]),
                             .order = text_if_any(policy["Order"])};
  if (policy.has("Parallelism")) update.parallelism = count_in(policy["Parallelism"]);
  const JsonValue& ratio = policy["MaxFailureRatio"];
  if (const std::optional<double> fraction = docker::docker_number(ratio.text))
    update.max_failure_ratio = *fraction;
  else if (ratio.number != 0)
    update.max_failure_ratio = static_cast<double>(ratio.number);
  return update;
}

model::RestartPolicy read_restart(const JsonValue& policy) {
  model::RestartPolicy restart{.condition = text_if_any(policy["Condition"]),
                               .window = duration_in(policy["Window"]),
                               .max_attempts = count_from(count_in(policy["MaxAttempts"]))};
  if (policy.has("Delay")) restart.delay = duration_text(policy["Delay"].number);  // 0: at once, not the default
  return restart;
}

/// A service without a mode is replicated, and has one replica.
void read_mode(const JsonValue& mode, model::Service& service) {
  service.mode =
      model::mode_of(mode.has("Global") || mode.has("GlobalJob"), mode.has("ReplicatedJob") || mode.has("GlobalJob"));
  const JsonValue& replicas = mode["Replicated"]["Replicas"];
  if (replicas.kind == JsonValue::Kind::number) service.replicas = count_in(replicas);
  if (mode.has("ReplicatedJob")) service.replicas = count_in(mode["ReplicatedJob"]["MaxConcurrent"]);
}

yaml::YamlValue mapping_of(const model::Labels& pairs) {
  yaml::YamlValue map = yaml::new_mapping();
  for (const auto& [name, value] : pairs) yaml::add(map, docker::escape_dollars(name), literal(value));
  return map;
}

/// Only these keys matter to the analysis. known_settings.hpp has all.
yaml::YamlValue read_other_keys(const JsonValue& container) {
  yaml::YamlValue keys = yaml::new_mapping();
  add_text(keys, "hostname", container["Hostname"].text);
  if (const std::int64_t early = container["Healthcheck"]["StartInterval"].number; early > 0)
    add_text(yaml::mapping_in(keys, "healthcheck"), "start_interval", duration_text(early));
  return keys;
}

model::Mount read_mount(const JsonValue& given) {
  model::Mount mount{given["Type"].text, given["Source"].text, given["Target"].text, given["ReadOnly"].number != 0};
  yaml::YamlValue options = yaml::new_mapping();
  yaml::add_if_any(options, "subpath", given["VolumeOptions"]["Subpath"].text);
  if (!options.entries.empty()) mount.other_keys.push_back({"volume", {}, std::move(options)});
  return mount;
}

void read_container(const JsonValue& container, model::Service& service) {
  service.image = container["Image"].text;
  service.entrypoint = values_in(container["Command"]);
  service.command = values_in(container["Args"]);
  service.env = read_environment(container["Env"]);
  if (container["Healthcheck"].is_object()) service.healthcheck = read_healthcheck(container["Healthcheck"]);
  service.stop_grace_period = duration_in(container["StopGracePeriod"]);
  service.volumes.reserve(container["Mounts"].items.size());
  for (const JsonValue& mount : container["Mounts"].items) service.volumes.push_back(read_mount(mount));
  service.secrets = read_grants(container["Secrets"], "SecretName");
  service.configs = read_grants(container["Configs"], "ConfigName");
}

}  // namespace

/// `GenericResources`: {"DiscreteResourceSpec": {"Kind": …, "Value": 2}} or one {"NamedResourceSpec": …} for each unit.
GenericResources read_generic(const JsonValue& resources) {
  GenericResources result;
  for (const JsonValue& entry : resources.items) {
    const JsonValue& counted = entry["DiscreteResourceSpec"];
    const std::string& kind = (counted.is_object() ? counted : entry["NamedResourceSpec"])["Kind"].text;
    const std::int64_t amount = counted.is_object() ? counted["Value"].number : 1;
    const auto found = std::ranges::find(result, kind, &std::pair<std::string, std::int64_t>::first);
    if (found == result.end())
      result.emplace_back(kind, amount);
    else
      found->second += amount;
  }
  std::ranges::sort(result);
  return result;
}

void read_settings(const JsonValue& spec, model::Service& service) {
  const JsonValue &task = spec["TaskTemplate"], &placement = task["Placement"];
  service.name = spec["Name"].text;
  read_container(task["ContainerSpec"], service);
  for (const JsonValue& port : spec["EndpointSpec"]["Ports"].items) service.ports.push_back(read_port(port));
  for (const JsonValue& network : task["Networks"].items)
    service.networks.push_back({network["Target"].text, values_in(network["Aliases"])});
  if (const std::string& folder = task["ContainerSpec"]["Dir"].text; !folder.empty()) service.working_dir = folder;
  service.other_keys = read_other_keys(task["ContainerSpec"]);
  read_mode(spec["Mode"], service);
  service.constraints = values_in(placement["Constraints"]);
  for (const JsonValue& preference : placement["Preferences"].items)
    service.preferences.emplace_back(preference["Spread"]["SpreadDescriptor"].text);
  service.max_per_node = count_from(count_in(placement["MaxReplicas"]));
  // Swarm has no service that reserves less.
  service.reserve = read_resources(task["Resources"]["Reservations"], docker::kLeastNanoCpus, docker::kLeastMemory);
  service.limit = read_resources(task["Resources"]["Limits"], 1, 1);
  service.restart = read_restart(task["RestartPolicy"]);
  service.update = read_update(spec["UpdateConfig"]);
  service.rollback = read_update(spec["RollbackConfig"]);
  service.endpoint_mode = text_if_any(spec["EndpointSpec"]["Mode"]);
  for (const auto& [name, value] : own_labels(spec["Labels"])) service.labels.push_back({name, value});
}

void add_volumes(const JsonValue& spec, std::vector<yaml::YamlField>& volumes) {
  for (const JsonValue& mount : spec["TaskTemplate"]["ContainerSpec"]["Mounts"].items) {
    if (mount["Type"].text != "volume" || mount["Source"].text.empty()) continue;
    const JsonValue &volume = mount["VolumeOptions"], &driver = volume["DriverConfig"];
    yaml::YamlValue definition = yaml::new_mapping();
    // The client gives options to every named volume, and labels only to those that the stack defines.
    if (volume.is_object() && !volume.has("Labels") && !driver.is_object())
      yaml::add(definition, "external", yaml::new_flag(true));
    yaml::add_if_any(definition, "driver", driver["Name"].text);
    for (const auto& [name, value] : pairs_in(driver["Options"]))
      yaml::add(yaml::mapping_in(definition, "driver_opts"), name, yaml::new_text(value));
    volumes.push_back({mount["Source"].text, {}, std::move(definition)});
  }
}

void add_cluster_volume(const JsonValue& volume, std::vector<yaml::YamlField>& volumes) {
  const JsonValue& cluster = volume["ClusterVolume"];
  if (!cluster.is_object()) return;
  yaml::YamlValue spec = yaml::new_mapping();
  add_text(yaml::mapping_in(spec, "access_mode"), "scope", cluster["Spec"]["AccessMode"]["Scope"].text);
  add_text(yaml::mapping_in(spec, "access_mode"), "sharing", cluster["Spec"]["AccessMode"]["Sharing"].text);
  yaml::YamlValue segments = yaml::new_sequence();
  for (const JsonValue* topologies :
       {&cluster["Info"]["AccessibleTopology"], &cluster["Spec"]["AccessibilityRequirements"]["Requisite"]})
    for (const JsonValue& topology : topologies->items)
      segments.items.push_back(mapping_of(pairs_in(topology["Segments"])));
  yaml::add_if_any(spec, "accessibility_requirements", std::move(segments));
  yaml::YamlValue definition = yaml::new_mapping();
  yaml::add(definition, "external", yaml::new_flag(true));
  yaml::add(definition, "x-cluster-spec", std::move(spec));
  volumes.push_back({volume["Name"].text, {}, std::move(definition)});
}

}  // namespace planner::live
