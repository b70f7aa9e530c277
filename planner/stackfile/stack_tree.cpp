// The tree of stack.yml for `docker stack deploy`, in version 3.8 of the file format or later.
// Source of every type and default: github.com/docker/cli cli/compose (schema/data, loader, types).
#include "planner/stackfile/stack_tree.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "planner/docker/compose_keys.hpp"
#include "planner/stackfile/service_tree.hpp"
#include "planner/stackfile/update_policy.hpp"
#include "planner/yaml/yaml_edit.hpp"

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
  yaml::add_if_any(map, "parallelism", update.parallelism);
  yaml::add_if_any(map, "delay", update.delay);
  yaml::add_if_any(map, "failure_action", update.failure_action);
  yaml::add_if_any(map, "monitor", update.monitor);
  if (update.max_failure_ratio) yaml::add(map, "max_failure_ratio", yaml::new_real(*update.max_failure_ratio));
  yaml::add_if_any(map, "order", update.order);
  return map;
}

yaml::YamlValue resources(const model::Resources& given) {
  yaml::YamlValue map = yaml::new_mapping();
  if (given.cpus) yaml::add(map, "cpus", yaml::new_text(cpus_text(*given.cpus)));
  if (given.memory) yaml::add(map, "memory", yaml::new_text(size_text(*given.memory)));
  yaml::add_if_any(map, "pids", given.pids);
  yaml::YamlValue list = yaml::new_sequence();
  for (const auto& [kind, value] : given.generic) {
    yaml::YamlValue item = yaml::new_mapping();
    yaml::YamlValue& spec = yaml::add(item, "discrete_resource_spec", yaml::new_mapping());
    yaml::add(spec, "kind", yaml::new_text(kind));
    yaml::add(spec, "value", yaml::new_integer(value));
    list.items.push_back(std::move(item));
  }
  yaml::add_if_any(map, "generic_resources", std::move(list));
  return map;
}

yaml::YamlValue restart(const model::RestartPolicy& given) {
  yaml::YamlValue map = yaml::new_mapping();
  yaml::add_if_any(map, "condition", given.condition);
  yaml::add_if_any(map, "delay", given.delay);
  yaml::add_if_any(map, "max_attempts", given.max_attempts);
  yaml::add_if_any(map, "window", given.window);
  return map;
}

yaml::YamlValue placement(const StackService& each) {
  yaml::YamlValue map = yaml::new_mapping_for(2);
  yaml::add_if_any(map, "constraints", texts(each.constraints));
  yaml::YamlValue preferences = yaml::new_sequence();
  for (const std::string& preference : each.preferences) {
    yaml::YamlValue item = yaml::new_mapping();
    yaml::add(item, "spread", yaml::new_text(preference));
    preferences.items.push_back(std::move(item));
  }
  yaml::add_if_any(map, "preferences", std::move(preferences));
  yaml::add_if_any(map, "max_replicas_per_node", each.service.max_per_node);
  return map;
}

yaml::YamlValue deploy(const StackService& each) {
  const model::Service& service = each.service;
  yaml::YamlValue map = yaml::new_mapping_for(6);
  const bool global = service.scale == model::Scale::global;
  yaml::add(map, "mode",
            yaml::new_text(fmt::format("{}{}", global ? "global" : "replicated", service.job ? "-job" : "")));
  if (!global) yaml::add(map, "replicas", yaml::new_integer(each.replicas));
  yaml::add_if_any(map, "labels", label_map(service.labels));
  yaml::add_if_any(map, "placement", placement(each));
  if (!service.job) {  // jobs are not updated
    yaml::add(map, "update_config", policy(update_policy(service)));
    yaml::add(map, "rollback_config", policy(rollback_policy(service)));
  }
  if (service.restart) yaml::add_if_any(map, "restart_policy", restart(*service.restart));
  yaml::YamlValue limits_and_reservations = yaml::new_mapping();
  if (service.limit) yaml::add_if_any(limits_and_reservations, "limits", resources(*service.limit));
  if (service.reserve) yaml::add_if_any(limits_and_reservations, "reservations", resources(*service.reserve));
  yaml::add_if_any(map, "resources", std::move(limits_and_reservations));
  return map;
}

/// How many ports from `first` on a range of the short form can hold. That form knows only the ingress mode.
std::size_t run_of_ports(const std::vector<model::PortMapping>& ports, std::size_t first) {
  const model::PortMapping& begin = ports[first];
  std::size_t count = 1;
  if (!begin.published || begin.mode != "ingress") return count;
  for (int next = 1; first + count < ports.size(); ++next, ++count) {
    const model::PortMapping& port = ports[first + count];
    if (port.published != *begin.published + next || port.target != begin.target + next || port.mode != begin.mode ||
        port.protocol != begin.protocol)
      break;
  }
  return count;
}

void add_ports(yaml::YamlValue& map, const model::Service& service) {
  constexpr std::size_t worth_a_range = 4;
  yaml::YamlValue list = yaml::new_sequence();
  const std::vector<model::PortMapping>& ports = service.ports;
  for (std::size_t i = 0; i < ports.size(); ++i) {
    const model::PortMapping& port = ports[i];
    if (const std::size_t count = run_of_ports(ports, i); count >= worth_a_range) {
      i += count - 1;
      list.items.push_back(yaml::new_text(fmt::format("{}-{}:{}-{}/{}", *port.published, *ports[i].published,
                                                      port.target, ports[i].target, port.protocol)));
      continue;
    }
    yaml::YamlValue item = yaml::new_mapping_for(4);
    yaml::add(item, "target", yaml::new_integer(port.target));
    yaml::add_if_any(item, "published", port.published);
    yaml::add(item, "protocol", yaml::new_text(port.protocol));
    yaml::add(item, "mode", yaml::new_text(port.mode));
    list.items.push_back(std::move(item));
  }
  yaml::add_if_any(map, "ports", std::move(list));
}

void add_networks(yaml::YamlValue& map, const StackService& each) {
  const std::vector<std::string>& networks = each.service.networks;
  if (each.aliases.empty() && each.service.rest.find("networks") == nullptr) {
    yaml::add_if_any(map, "networks", texts(networks));
    return;
  }
  yaml::YamlValue& joined = yaml::add(map, "networks", yaml::new_mapping());
  for (const std::string& network : networks.empty() ? std::vector<std::string>{"default"} : networks)
    yaml::add_if_any(yaml::add(joined, network, yaml::new_mapping()), "aliases", texts(each.aliases));
}

/// Writes the mode in decimal, because readers disagree on whether 0440 is octal.
void add_grants(yaml::YamlValue& map, std::string_view key, const std::vector<model::FileGrant>& grants) {
  yaml::YamlValue list = yaml::new_sequence();
  for (const model::FileGrant& grant : grants) {
    yaml::YamlValue item = yaml::new_mapping();
    yaml::add(item, "source", yaml::new_text(grant.source));
    yaml::add_if_any(item, "target", grant.target);
    yaml::add_if_any(item, "uid", grant.uid);
    yaml::add_if_any(item, "gid", grant.gid);
    if (grant.mode)
      yaml::add(item, "mode", yaml::new_integer(*grant.mode),
                {fmt::format("0{:o} in octal", static_cast<unsigned>(*grant.mode))});
    list.items.push_back(std::move(item));
  }
  yaml::add_if_any(map, key, std::move(list));
}

yaml::YamlValue service_map(const StackService& each) {
  yaml::YamlValue map = yaml::new_mapping_for(4);
  add_process(map, each.service);
  add_ports(map, each.service);
  add_networks(map, each);
  add_mounts(map, each.service);
  add_grants(map, "secrets", each.service.secrets);
  add_grants(map, "configs", each.service.configs);
  yaml::add(map, "deploy", deploy(each));
  finish_service(map, each.service);
  return map;
}

const yaml::YamlValue* definition_of(const std::vector<yaml::YamlField>& definitions, std::string_view name) {
  const auto found = std::ranges::find(definitions, name, &yaml::YamlField::key);
  return found == definitions.end() ? nullptr : &found->value;
}

yaml::YamlValue network_map(const Stack& stack) {
  std::vector<std::string> names = stack.networks;
  const bool uses_default = std::any_of(stack.services.begin(), stack.services.end(),
                                        [](const StackService& each) { return each.service.networks.empty(); });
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

/// Gives each value the position of the value with the same path in the compose files; where they lack it, that of the
/// value around it.
void locate(yaml::YamlValue& value, const yaml::YamlValue* written, const text::SourceRange& around) {
  value.where = written == nullptr ? around : written->where;
  for (std::size_t i = 0; i < value.items.size(); ++i)
    locate(value.items[i], written != nullptr && i < written->items.size() ? &written->items[i] : nullptr, value.where);
  for (yaml::YamlField& entry : value.entries) {
    const yaml::YamlField* same = written == nullptr ? nullptr : written->find(entry.key);
    entry.where = same == nullptr ? value.where : same->where;
    locate(entry.value, same == nullptr ? nullptr : &same->value, entry.where);
  }
}

/// A service that is split into zones has the positions of the one that the user wrote.
yaml::YamlValue service_section(const Stack& stack, const yaml::YamlValue& compose) {
  const yaml::YamlField* written = compose.find("services");
  yaml::YamlValue services = yaml::new_mapping_for(stack.services.size());
  for (const StackService& each : stack.services) {
    yaml::YamlValue& service =
        yaml::add(services, each.name, with_deploy_env(service_map(each), each), placeholder_lines(each));
    const yaml::YamlField* origin = written == nullptr ? nullptr : written->value.find(each.service.name);
    services.entries.back().where = origin == nullptr ? each.service.where : origin->where;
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
  locate(document, &cluster.compose_source.root, cluster.where);
  yaml::set(document, "services", service_section(stack, cluster.compose_source.root));
  for (yaml::YamlField& section : document.entries)
    for (yaml::YamlField& each : section.value.entries) {
      list_variable_names(each.value);
      if (yaml::YamlValue* deploy = yaml::value_in(each.value, "deploy")) list_variable_names(*deploy);
    }
  yaml::set(document, "version", yaml::new_text(version_of(document)));
  return document;
}

}  // namespace planner::stackfile
