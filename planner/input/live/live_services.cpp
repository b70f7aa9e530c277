// The services of a running Swarm in the model's terms, and where their tasks run.
#include <algorithm>

#include "planner/base/catalogue/proxy_labels.hpp"
#include "planner/base/docker/constraint.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/live/live_cluster.hpp"

namespace planner::live {
namespace {

constexpr std::string_view kNodeLabels = "node.labels.";
constexpr std::string_view kNoNetwork = "none";  // Docker's own name for it

/// Without networks of which the dump has no subnet: Swarm assigns addresses only in overlay networks.
std::vector<model::Attachment> network_names(const Swarm& dump, const std::vector<model::Attachment>& ids) {
  std::vector<model::Attachment> names;
  for (const model::Attachment& id : ids) {
    const auto found = std::ranges::find(dump.networks, *id.name, &Network::id);
    if (found != dump.networks.end() && !found->subnets.empty()) names.push_back({found->name});
  }
  if (names.empty()) names.push_back({std::string(kNoNetwork)});
  return names;
}

}  // namespace

std::string by_host_name(const std::string& text, const Swarm& dump, const std::vector<std::string>& names) {
  const std::optional<docker::Constraint> constraint = docker::parse_constraint(text);
  if (!constraint || !text::same_word(constraint->key, "node.id")) return text;
  std::string name = constraint->value;
  for (std::size_t i = 0; i < names.size(); ++i)
    if (text::same_word(constraint->value, dump.nodes[i].id)) name = names[i];
  return (constraint->equal ? "node.hostname == " : "node.hostname != ") + name;
}

namespace {

/// Takes what decides where and how soon tasks run, and what data they hold.
model::Service service_of(const Swarm& dump, const RunningService& dumped, const std::vector<std::string>& names) {
  model::Service service{.name = dumped.name,
                         .where = dumped.where,
                         .image = dumped.image,
                         .command = dumped.command,
                         .entrypoint = dumped.entrypoint,
                         .healthcheck = dumped.healthcheck,
                         .stop_grace_period = dumped.stop_grace_period,
                         .ports = dumped.ports,
                         .networks = network_names(dump, dumped.networks),
                         .volumes = dumped.volumes,
                         .mode = dumped.mode,
                         .replicas = dumped.replicas,
                         .max_per_node = dumped.max_per_node,
                         .reserve = dumped.reserve,
                         .restart = dumped.restart,
                         .listed = dumped.listed,
                         .placement_unknown = dumped.placement_unknown,
                         .stack = dumped.stack};
  service.on = {model::Role::manager, model::Role::loadbalancer, model::Role::worker, model::Role::service};
  for (const model::Pair& label : dumped.labels)
    if (label.name->starts_with("swarmplan.") || catalogue::label_names_hosts(*label.name))
      service.labels.push_back(label);
  for (const auto& [name, value] : dumped.env) {
    service.env.push_back({name, *value});
    service.env.back().value.withheld = !value.is_given();
  }
  service.working_dir = dumped.working_dir;
  if (!dumped.other_keys.entries.empty()) service.other_keys = dumped.other_keys;
  for (const model::Text& text : dumped.constraints) service.constraints.emplace_back(by_host_name(*text, dump, names));
  for (const model::Text& preference : dumped.preferences)
    if (preference->starts_with(kNodeLabels)) service.preferences.push_back(preference);
  service.spread_written = !service.preferences.empty();
  for (const docker::Platform& platform : dumped.platforms)
    if (!platform.arch.empty()) service.arch.push_back(platform.arch);
  if (!dumped.is_job()) service.update = dumped.update;
  return service;
}

}  // namespace

std::vector<model::Service> services_of(const Swarm& dump, const std::vector<std::string>& names) {
  std::vector<model::Service> services;
  services.reserve(dump.services.size());
  for (const RunningService& dumped : dump.services) services.push_back(service_of(dump, dumped, names));
  return services;
}

std::vector<yaml::YamlField> networks_of(const Swarm& dump) {
  yaml::YamlValue networks = yaml::new_mapping();
  yaml::add(yaml::add(networks, kNoNetwork, yaml::new_mapping()), "external", yaml::new_flag(true));
  for (const Network& network : dump.networks) {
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

}  // namespace planner::live
