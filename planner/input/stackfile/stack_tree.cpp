// The tree of stack.yml for `docker stack deploy`, in version 3.8 of the file format or later.
// Source of every type and default: github.com/docker/cli cli/compose (schema/data, loader, types).
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/stackfile/service_tree.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "planner/input/stackfile/update_policy.hpp"

namespace planner::stackfile {
namespace {

/// Returns the newest format version that a key inside requires.
int newest_key(const yaml::YamlValue& value, const docker::KeyBranch& keys) {
  int newest = 0;
  const auto count = [&](const docker::KeyBranch* branch, const yaml::YamlValue& below) {
    if (branch != nullptr) newest = std::max({newest, branch->key->since, newest_key(below, *branch)});
  };
  for (const yaml::YamlField& entry : value.entries) count(keys.entry(entry.key), entry.value);
  for (const yaml::YamlValue& item : value.items) count(keys.items(), item);
  return newest;
}

/// Returns the oldest version that has all keys, but at least 3.8, which added max_replicas_per_node.
std::string version_of(const yaml::YamlValue& document) {
  return fmt::format("3.{}", std::max(8, newest_key(document, docker::compose_key_tree())));
}

yaml::YamlValue policy(const model::UpdatePolicy& update) {
  yaml::YamlValue map = yaml::new_mapping_for(5);
  add_value(map, "parallelism", update.parallelism);
  add_value(map, "delay", update.delay);
  add_value(map, "failure_action", update.failure_action);
  add_value(map, "monitor", update.monitor);
  if (const model::Value<double>& ratio = update.max_failure_ratio; ratio || ratio.has_variable())
    yaml::add(map, "max_failure_ratio", ratio.has_variable() ? yaml::new_text(ratio.written) : yaml::new_real(*ratio))
        .open = ratio.open;
  add_value(map, "order", update.order);
  return map;
}

yaml::YamlValue resources(const model::Resources& given) {
  yaml::YamlValue map = yaml::new_mapping();
  add_cpus(map, "cpus", given.cpus);
  add_size(map, "memory", given.memory);
  add_value(map, "pids", given.pids);
  yaml::YamlValue list = yaml::new_sequence();
  for (const auto& [kind, value] : given.generic) {
    yaml::YamlValue item = yaml::new_mapping();
    yaml::YamlValue& spec = yaml::add(item, "discrete_resource_spec", yaml::new_mapping());
    add_value(spec, "kind", kind);
    add_value(spec, "value", value);
    list.items.push_back(std::move(item));
  }
  yaml::add_if_any(map, "generic_resources", std::move(list));
  return map;
}

yaml::YamlValue restart(const model::RestartPolicy& given) {
  yaml::YamlValue map = yaml::new_mapping();
  add_value(map, "condition", given.condition);
  add_value(map, "delay", given.delay);
  add_value(map, "max_attempts", given.max_attempts);
  add_value(map, "window", given.window);
  return map;
}

yaml::YamlValue placement(const model::Service& each) {
  yaml::YamlValue map = yaml::new_mapping_for(2);
  yaml::add_if_any(map, "constraints", texts(each.constraints));
  yaml::YamlValue preferences = yaml::new_sequence();
  for (const model::Text& preference : each.preferences) {
    yaml::YamlValue item = yaml::new_mapping();
    yaml::add(item, "spread", text_value(preference));
    preferences.items.push_back(std::move(item));
  }
  yaml::add_if_any(map, "preferences", std::move(preferences));
  if (each.max_per_node != 0 || each.max_per_node.how() != model::Given::fixed || each.max_per_node.open)
    add_value(map, "max_replicas_per_node", each.max_per_node);
  return map;
}

yaml::YamlValue deploy(const model::Service& service) {
  yaml::YamlValue map = yaml::new_mapping_for(6);
  add_value(map, "mode", service.mode);
  if (!service.is_global())
    add_value(map, "replicas", service.replicas.is_given() ? service.replicas : model::Count(1));
  yaml::add_if_any(map, "labels", label_map(service.labels));
  yaml::add_if_any(map, "placement", placement(service));
  if (!service.is_job()) {  // jobs are not updated
    yaml::add(map, "update_config", policy(update_policy(service)));
    yaml::add(map, "rollback_config", policy(rollback_policy(service)));
  }
  if (service.restart) yaml::add_if_any(map, "restart_policy", restart(*service.restart));
  yaml::YamlValue limits_and_reservations = yaml::new_mapping();
  if (service.limit) yaml::add_if_any(limits_and_reservations, "limits", resources(*service.limit));
  if (service.reserve) yaml::add_if_any(limits_and_reservations, "reservations", resources(*service.reserve));
  yaml::add_if_any(map, "resources", std::move(limits_and_reservations));
  add_value(map, "endpoint_mode", service.endpoint_mode);
  return map;
}

yaml::YamlValue service_map(const model::Service& each) {
  yaml::YamlValue map = yaml::new_mapping_for(4);
  add_process(map, each);
  add_ports(map, each);
  add_networks(map, each);
  add_mounts(map, each);
  add_grants(map, "secrets", each.secrets);
  add_grants(map, "configs", each.configs);
  yaml::add(map, "deploy", deploy(each));
  finish_service(map, each);
  return map;
}

const yaml::YamlValue* definition_of(const std::vector<yaml::YamlField>& definitions, std::string_view name) {
  const auto found = std::ranges::find(definitions, name, &yaml::YamlField::key);
  return found == definitions.end() ? nullptr : &found->value;
}

yaml::YamlValue network_map(const Stack& stack) {
  std::vector<std::string> names = stack.networks;
  const bool uses_default = std::any_of(stack.services.begin(), stack.services.end(),
                                        [](const model::Service& each) { return each.networks.empty(); });
  if (uses_default && std::find(names.begin(), names.end(), "default") == names.end())
    names.insert(names.begin(), "default");
  yaml::YamlValue map = yaml::new_mapping();
  for (const std::string& name : names) {
    yaml::YamlValue& network = yaml::add(map, name, yaml::new_mapping());
    const yaml::YamlValue* definition = definition_of(stack.definitions.networks, name);
    const bool ours = definition == nullptr || definition->find("external") == nullptr;
    if (ours) yaml::add(network, "driver", yaml::new_text("overlay"));
    if (ours && stack.mtu)
      yaml::add(yaml::add(network, "driver_opts", yaml::new_mapping()), "com.docker.network.driver.mtu",
                yaml::new_text(fmt::format("{}", *stack.mtu)));
    if (definition != nullptr && definition->is_mapping()) join(network, as_docker_reads(*definition));
  }
  return map;
}

yaml::YamlValue volume_map(const Stack& stack) {
  yaml::YamlValue map = yaml::new_mapping();
  for (const std::string& name : stack.volumes) {
    const yaml::YamlValue* definition = definition_of(stack.definitions.volumes, name);
    yaml::add(map, name,
              definition != nullptr && definition->is_mapping() ? as_docker_reads(*definition) : yaml::new_mapping());
  }
  return map;
}

/// An object that no file defines must already exist.
yaml::YamlValue grant_map(const std::vector<std::string>& names, const std::vector<yaml::YamlField>& definitions) {
  yaml::YamlValue map = yaml::new_mapping();
  for (const std::string& name : names) {
    const yaml::YamlValue* definition = definition_of(definitions, name);
    if (definition != nullptr)
      yaml::add(map, name, as_docker_reads(*definition));
    else
      yaml::add(yaml::add(map, name, yaml::new_mapping()), "external", yaml::new_flag(true));
  }
  return map;
}

/// The item of `written` that `item` was read from, if its position tells; else the one with the same index.
const yaml::YamlValue* same_item(const yaml::YamlValue& written, const yaml::YamlValue& item, std::size_t index) {
  const yaml::YamlValue* at_index = index < written.items.size() ? &written.items[index] : nullptr;
  if (item.where.file <= 0 || (at_index != nullptr && at_index->where == item.where)) return at_index;
  const auto found = std::ranges::find(written.items, item.where, &yaml::YamlValue::where);
  return found == written.items.end() ? at_index : &*found;
}

/// Gives each value the position of the value with the same path in the compose files; where they lack it, that of the
/// value around it.
void locate(yaml::YamlValue& value, const yaml::YamlValue* written, const text::SourceRange& around) {
  value.where = written == nullptr ? around : written->where;
  for (std::size_t i = 0; i < value.items.size(); ++i)
    locate(value.items[i], written == nullptr ? nullptr : same_item(*written, value.items[i], i), value.where);
  for (yaml::YamlField& entry : value.entries) {
    const yaml::YamlField* same = written == nullptr ? nullptr : written->find(entry.key);
    entry.where = same == nullptr ? value.where : same->where;
    locate(entry.value, same == nullptr ? nullptr : &same->value, entry.where);
  }
}

/// A service that is split into zones has the positions of the one that the user wrote.
yaml::YamlValue service_section(const Stack& stack, const model::ComposeTree& compose) {
  yaml::YamlValue services = yaml::new_mapping_for(stack.services.size());
  for (const model::Service& each : stack.services) {
    yaml::YamlValue& service = yaml::add(services, each.name, service_map(each), placeholder_lines(each));
    const yaml::YamlField* origin = compose.service(each.declared_name());
    services.entries.back().where = origin == nullptr ? each.where : origin->where;
    locate(service, origin == nullptr ? nullptr : &origin->value, services.entries.back().where);
  }
  return services;
}

}  // namespace

yaml::YamlValue stack_tree(const Stack& stack, const model::Cluster& cluster) {
  yaml::YamlValue document = yaml::new_mapping();
  yaml::add(document, "version", yaml::new_text(""));
  yaml::add(document, "services", yaml::new_mapping());
  yaml::add_if_any(document, "networks", network_map(stack));
  yaml::add_if_any(document, "volumes", volume_map(stack));
  yaml::add_if_any(document, "secrets", grant_map(stack.secrets, stack.definitions.secrets));
  yaml::add_if_any(document, "configs", grant_map(stack.configs, stack.definitions.configs));
  locate(document, &cluster.compose_source.tree.root(), cluster.where);
  yaml::set(document, "services", service_section(stack, cluster.compose_source.tree));
  for (yaml::YamlField& section : document.entries)
    for (yaml::YamlField& each : section.value.entries) {
      list_variable_names(each.value);
      if (yaml::YamlValue* deploy = yaml::value_in(each.value, "deploy")) list_variable_names(*deploy);
    }
  yaml::set(document, "version", yaml::new_text(version_of(document)));
  return document;
}

}  // namespace planner::stackfile
