// Builds the YAML of a service of the spec for Docker Compose on one host, without Swarm's `deploy` section.
#include <fmt/format.h>

#include <utility>

#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/stackfile/service_tree.hpp"

namespace planner::stackfile {
namespace {

void add_limits(yaml::YamlValue& map, const model::Service& service) {
  if (service.limit) {
    add_cpus(map, "cpus", service.limit->cpus);
    add_size(map, "mem_limit", service.limit->memory);
    add_value(map, "pids_limit", service.limit->pids);
  }
  add_size(map, "mem_reservation", service.reserved().memory);
}

void add_short_ports(yaml::YamlValue& map, const model::Service& service) {
  yaml::YamlValue list = yaml::new_sequence();
  for (const model::PortMapping& port : service.ports)
    if (!port.is_open())
      list.items.push_back(yaml::new_text(port.published
                                              ? fmt::format("{}:{}/{}", *port.published, *port.target, *port.protocol)
                                              : fmt::format("{}/{}", *port.target, *port.protocol)));
  yaml::add_if_any(map, "ports", std::move(list));
}

/// Without Swarm, compose mounts secrets and configs as files with their own owner and mode.
void add_files(yaml::YamlValue& map, std::string_view key, const std::vector<model::FileGrant>& grants) {
  yaml::YamlValue list = yaml::new_sequence();
  for (const model::FileGrant& grant : grants) {
    if (grant.mode.is_open()) continue;  // finish_service adds such a grant.
    yaml::YamlValue item = yaml::new_mapping();
    add_value(item, "source", grant.source);
    add_value(item, "target", grant.target);
    list.items.push_back(std::move(item));
  }
  yaml::add_if_any(map, key, std::move(list));
}

}  // namespace

std::string compose_restart_of(const std::optional<model::RestartPolicy>& given) {
  if (given && given->condition == "none") return "no";
  if (!given || given->condition != "on-failure") return "unless-stopped";
  return given->max_attempts ? fmt::format("on-failure:{}", *given->max_attempts) : "on-failure";
}

yaml::YamlValue container_tree(const model::Service& service) {
  yaml::YamlValue map = yaml::new_mapping();
  add_process(map, service);
  yaml::add(map, "restart", yaml::new_text(compose_restart_of(service.restart)));
  add_limits(map, service);
  add_short_ports(map, service);
  add_networks(map, service);
  add_mounts(map, service);
  add_files(map, "secrets", service.secrets);
  add_files(map, "configs", service.configs);
  yaml::add_if_any(map, "labels", label_map(service.labels));
  finish_service(map, service);
  list_variable_names(map);
  return map;
}

}  // namespace planner::stackfile
