// compose.yml: the whole stack on one service host of a decentralized plan, for `docker compose up -d`. edge.yml: the
// same for one service host of an edge, with the services that run there. Neither has a `deploy` section, which is for
// Swarm.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "planner/base/text/ascii.hpp"
#include "planner/base/yaml/print_yaml.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/stackfile/service_tree.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "planner/output/report/yaml_head.hpp"

namespace planner::deployment {
namespace {

/// Compose accepts only lower case, and requires a letter or digit first, which the spec's grammar guarantees.
std::string project_name(std::string_view name) { return text::lower_case(name); }

bool runs_here(const model::Service& each) {
  const std::vector<model::Role>& on = each.on;
  return std::find(on.begin(), on.end(), model::Role::service) != on.end();
}

std::string restart_of(const std::optional<model::RestartPolicy>& given) {
  if (given && given->condition == "none") return "no";
  if (!given || given->condition != "on-failure") return "unless-stopped";
  return given->max_attempts ? fmt::format("on-failure:{}", *given->max_attempts) : "on-failure";
}

void add_limits(yaml::YamlValue& map, const model::Service& service) {
  if (service.limit) {
    stackfile::add_cpus(map, "cpus", service.limit->cpus);
    stackfile::add_size(map, "mem_limit", service.limit->memory);
    stackfile::add_value(map, "pids_limit", service.limit->pids);
  }
  stackfile::add_size(map, "mem_reservation", service.reserved().memory);
}

void add_short_ports(yaml::YamlValue& map, const model::Service& service) {
  yaml::YamlValue list = yaml::new_sequence();
  for (const model::PortMapping& port : service.ports)
    if (!port.has_variable())
      list.items.push_back(yaml::new_text(port.published
                                              ? fmt::format("{}:{}/{}", *port.published, *port.target, *port.protocol)
                                              : fmt::format("{}/{}", *port.target, *port.protocol)));
  yaml::add_if_any(map, "ports", std::move(list));
}

/// Without Swarm, compose mounts secrets and configs as files with their own owner and mode.
void add_files(yaml::YamlValue& map, std::string_view key, const std::vector<model::FileGrant>& grants) {
  yaml::YamlValue list = yaml::new_sequence();
  for (const model::FileGrant& grant : grants) {
    if (grant.mode.has_variable()) continue;  // finish_service adds it
    yaml::YamlValue item = yaml::new_mapping();
    stackfile::add_value(item, "source", grant.source);
    stackfile::add_value(item, "target", grant.target);
    list.items.push_back(std::move(item));
  }
  yaml::add_if_any(map, key, std::move(list));
}

yaml::YamlValue container_map(const model::Service& service) {
  yaml::YamlValue map = yaml::new_mapping();
  stackfile::add_process(map, service);
  yaml::add(map, "restart", yaml::new_text(restart_of(service.restart)));
  add_limits(map, service);
  add_short_ports(map, service);
  stackfile::add_networks(map, service);
  stackfile::add_mounts(map, service);
  add_files(map, "secrets", service.secrets);
  add_files(map, "configs", service.configs);
  yaml::add_if_any(map, "labels", stackfile::label_map(service.labels));
  stackfile::finish_service(map, service);
  stackfile::list_variable_names(map);
  return map;
}

yaml::YamlValue bridge_map(const stackfile::Stack& stack) {
  std::vector<std::string> names = stack.networks;
  if (stack.mtu && std::find(names.begin(), names.end(), "default") == names.end())
    names.insert(names.begin(), "default");
  yaml::YamlValue map = yaml::new_mapping();
  for (const std::string& name : names) {
    yaml::YamlValue& network = yaml::add(map, name, yaml::new_mapping());
    if (stack.mtu)
      yaml::add(yaml::add(network, "driver_opts", yaml::new_mapping()), "com.docker.network.driver.mtu",
                yaml::new_text(fmt::format("{}", *stack.mtu)));
  }
  return map;
}

yaml::YamlValue file_map(const std::vector<std::string>& names, std::string_view folder) {
  yaml::YamlValue map = yaml::new_mapping();
  for (const std::string& name : names)
    yaml::add(yaml::add(map, name, yaml::new_mapping()), "file", yaml::new_text(fmt::format("./{}/{}", folder, name)));
  return map;
}

std::vector<std::string> head(const rules::Facts& facts) {
  std::vector<std::string> lines = report::head_lines(facts);
  lines.emplace_back(
      "For one service host: docker compose up -d. Every service host runs the whole stack by itself, so");
  lines.emplace_back("replicas, per_zone and global all come to one container of each service on each host.");
  for (const model::Service& each : facts.stack.services)
    if (!runs_here(each)) lines.push_back(fmt::format("Left out: {}, which does not run on service hosts.", each.name));
  if (!facts.stack.secrets.empty() || !facts.stack.configs.empty())
    lines.emplace_back("Put the files of secrets and configs into the folders secrets and configs first.");
  return lines;
}

Yaml document_of(const stackfile::Stack& stack, bool (*runs)(const model::Service&)) {
  yaml::YamlValue document = yaml::new_mapping();
  yaml::add(document, "name", yaml::new_text(project_name(stack.name)));
  yaml::YamlValue services = yaml::new_mapping();
  for (const model::Service& each : stack.services)
    if (runs(each)) yaml::add(services, each.name, container_map(each), stackfile::placeholder_lines(each));
  yaml::add(document, "services", std::move(services));
  yaml::add_if_any(document, "networks", bridge_map(stack));
  yaml::YamlValue volumes = yaml::new_mapping();
  for (const std::string& name : stack.volumes) yaml::add(volumes, name, yaml::new_mapping());
  yaml::add_if_any(document, "volumes", std::move(volumes));
  yaml::add_if_any(document, "secrets", file_map(stack.secrets, "secrets"));
  yaml::add_if_any(document, "configs", file_map(stack.configs, "configs"));
  return yaml_document(document);
}

/// The services with `edge = true`, under the names of the spec, and what they use.
stackfile::Stack at_edges(const stackfile::Stack& stack) {
  stackfile::Stack here;
  here.name = stack.name;
  here.mtu = stack.mtu;
  const auto add = [](std::vector<std::string>& names, const std::string& name) {
    if (!name.empty() && std::ranges::find(names, name) == names.end()) names.push_back(name);
  };
  for (const model::Service& service : stack.services) {
    // A service that is split into zones is one service here.
    if (!service.edge ||
        std::ranges::find(here.services, service.declared_name(), &model::Service::name) != here.services.end())
      continue;
    here.services.push_back(service);
    here.services.back().name = service.declared_name();
    here.services.back().part_of.clear();
    for (const model::Attachment& network : service.networks) add(here.networks, *network.name);
    for (const model::Mount& mount : service.volumes)
      if (mount.type == "volume") add(here.volumes, *mount.source);
    for (const model::FileGrant& secret : service.secrets) add(here.secrets, *secret.source);
    for (const model::FileGrant& config : service.configs) add(here.configs, *config.source);
  }
  return here;
}

}  // namespace

Yaml emit_compose_yaml(const report::Report& report) {
  return comment_block(head(report.facts)) + document_of(report.facts.stack, runs_here);
}

std::string missing_edge_yaml(const model::Cluster& cluster) {
  if (std::ranges::none_of(cluster.services, &model::Service::edge)) return "no service has edge = true";
  const bool any = std::ranges::any_of(cluster.topology.pools, [&](const model::Pool& pool) {
    return pool.role == model::Role::service && cluster.topology.places[pool.place].edge;
  });
  return any ? "" : "no edge has a service host";
}

Yaml emit_edge_yaml(const report::Report& report) {
  const stackfile::Stack stack = at_edges(report.facts.stack);
  std::vector<std::string> lines = report::head_lines(report.facts);
  lines.emplace_back(
      "For one service host of an edge: docker compose -f edge.yml up -d, which services.sh does on each.");
  if (!stack.secrets.empty() || !stack.configs.empty())
    lines.emplace_back("Put the files of secrets and configs into the folders secrets and configs first.");
  return comment_block(lines) + document_of(stack, [](const model::Service&) { return true; });
}

}  // namespace planner::deployment
