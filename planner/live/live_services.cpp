#include "planner/live/live_services.hpp"

#include <algorithm>
#include <set>

#include "planner/docker/constraint.hpp"
#include "planner/text/ascii.hpp"
#include "planner/yaml/yaml_edit.hpp"

namespace planner::live {
namespace {

constexpr std::string_view kNodeLabels = "node.labels.";
constexpr std::string_view kNoNetwork = "none";  // Docker's own name for it

/// Without networks of which the dump has no subnet: Swarm assigns addresses only in overlay networks.
std::vector<std::string> network_names(const Dump& dump, const std::vector<std::string>& ids) {
  std::vector<std::string> names;
  for (const std::string& id : ids) {
    const auto found = std::ranges::find(dump.networks, id, &DumpedNetwork::id);
    if (found != dump.networks.end() && !found->subnets.empty()) names.push_back(found->name);
  }
  if (names.empty()) names.emplace_back(kNoNetwork);
  return names;
}

model::Resources reserved(const DumpedService& dumped) {
  model::Resources resources;
  if (dumped.nano_cpus > 0) resources.cpus = static_cast<double>(dumped.nano_cpus) / 1e9;
  if (dumped.memory > 0) resources.memory = dumped.memory;
  resources.generic = dumped.generic;
  return resources;
}

/// An id that no node has matches none.
std::string by_host_name(const std::string& text, const Dump& dump, const std::vector<std::string>& names) {
  const std::optional<docker::Constraint> constraint = docker::parse_constraint(text);
  if (!constraint || !text::same_word(constraint->key, "node.id")) return text;
  std::string name = constraint->value;
  for (std::size_t i = 0; i < names.size(); ++i)
    if (text::same_word(constraint->value, dump.nodes[i].id)) name = names[i];
  return (constraint->equal ? "node.hostname == " : "node.hostname != ") + name;
}

void add_settings(const DumpedSettings& settings, model::Service& service) {
  service.entrypoint = settings.entrypoint;
  service.command = settings.command;
  for (const auto& [name, value] : settings.environment) service.env.emplace_back(name, value.value_or(""));
  for (const DumpedMount& mount : settings.mounts)
    service.volumes.push_back({mount.type, mount.source, mount.target, mount.read_only});
}

model::Service service_of(const Dump& dump, const DumpedService& dumped, const std::vector<std::string>& names) {
  model::Service service;
  service.name = dumped.name;
  service.image = dumped.image;
  service.on = {model::Role::manager, model::Role::loadbalancer, model::Role::worker, model::Role::service};
  add_settings(dumped.settings, service);
  for (const std::string& text : dumped.constraints) service.constraints.push_back(by_host_name(text, dump, names));
  service.constraint_where.assign(dumped.constraints.size(), dumped.where);
  service.scale = dumped.global ? model::Scale::global : model::Scale::replicas;
  service.job = dumped.job;
  service.count = dumped.replicas;
  for (const std::string& preference : dumped.preferences)
    if (preference.starts_with(kNodeLabels)) service.spread.push_back(preference.substr(kNodeLabels.size()));
  service.spread_written = !service.spread.empty();
  if (dumped.max_per_node > 0) service.max_per_node = dumped.max_per_node;
  for (const DumpedPlatform& platform : dumped.platforms)
    if (!platform.arch.empty()) service.arch.push_back(platform.arch);
  for (const DumpedPort& port : dumped.ports)
    service.ports.push_back({port.target, port.published > 0 ? std::optional(port.published) : std::nullopt,
                             port.protocol.empty() ? "tcp" : port.protocol, port.mode.empty() ? "ingress" : port.mode});
  service.networks = network_names(dump, dumped.networks);
  service.reserve = reserved(dumped);
  service.restart = dumped.restart;
  if (!dumped.job) service.update = dumped.update;
  service.where = dumped.where;
  service.spread_where = dumped.where;
  return service;
}

}  // namespace

std::vector<model::Service> services_of(const Dump& dump, const std::vector<std::string>& names) {
  std::vector<model::Service> services;
  for (const DumpedService& dumped : dump.services) services.push_back(service_of(dump, dumped, names));
  return services;
}

std::vector<yaml::YamlField> networks_of(const Dump& dump) {
  yaml::YamlValue networks = yaml::new_mapping();
  yaml::add(yaml::add(networks, kNoNetwork, yaml::new_mapping()), "external", yaml::new_flag(true));
  for (const DumpedNetwork& network : dump.networks) {
    if (network.subnets.empty()) continue;
    yaml::YamlValue config = yaml::new_sequence();
    for (const std::string& subnet : network.subnets) {
      yaml::YamlValue range = yaml::new_mapping();
      yaml::add(range, "subnet", yaml::new_text(subnet));
      config.items.push_back(std::move(range));
    }
    yaml::YamlValue& definition = yaml::add(networks, network.name, yaml::new_mapping());
    yaml::add(yaml::add(definition, "ipam", yaml::new_mapping()), "config", std::move(config));
    if (network.encrypted) yaml::add(yaml::mapping_in(definition, "driver_opts"), "encrypted", yaml::new_text(""));
  }
  return std::move(networks.entries);
}

std::vector<yaml::YamlField> volumes_of(const Dump& dump) {
  yaml::YamlValue volumes = yaml::new_mapping();
  std::set<std::string_view> known;
  for (const DumpedService& service : dump.services)
    for (const DumpedMount& mount : service.settings.mounts) {
      if (mount.type != "volume" || mount.source.empty() || !known.insert(mount.source).second) continue;
      yaml::YamlValue& definition = yaml::add(volumes, mount.source, yaml::new_mapping());
      if (mount.external) yaml::add(definition, "external", yaml::new_flag(true));
      yaml::add_if_any(definition, "driver", mount.driver);
      for (const auto& [name, value] : mount.options)
        yaml::add(yaml::mapping_in(definition, "driver_opts"), name, yaml::new_text(value));
    }
  return std::move(volumes.entries);
}

}  // namespace planner::live
