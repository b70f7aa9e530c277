#include "planner/stackfile/stack.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>

#include "planner/docker/swarm_defaults.hpp"
#include "planner/docker/variables.hpp"
#include "planner/docker/wireguard.hpp"
#include "planner/layout/node_labels.hpp"
#include "planner/stackfile/placement_constraints.hpp"
#include "planner/stackfile/stack_tree.hpp"
#include "planner/stackfile/storage_environment.hpp"
#include "planner/stackfile/zone_parts.hpp"

namespace planner::stackfile {
namespace {

std::string zone_constraint(const model::Topology& topology, model::PlaceIndex zone) {
  return "node.labels.zone == " + topology.places[zone].id;
}

StackService whole_service(const model::Service& service, const SwarmNodes& nodes) {
  StackService result;
  result.name = service.name;
  result.service = service;
  result.replicas = service.count;
  result.constraints = constraints_of(service, nodes);
  if (service.scale == model::Scale::global) return result;  // Swarm ignores a global service's preferences
  result.service.scale = model::Scale::replicas;
  const bool on_workers = service.on.size() == 1 && service.on.front() == model::Role::worker;
  for (const std::string& key : service.spread)
    result.preferences.push_back("node.labels." + (on_workers ? layout::spread_label(nodes.levels, key) : key));
  return result;
}

bool is_mesh_port(const model::PortMapping& port) { return port.mode == "ingress" && port.published; }

/// A published port with a variable.
bool is_mesh_entry(const yaml::YamlValue& port) {
  const yaml::YamlField* mode = port.find("mode");
  return port.find("published") != nullptr && (mode == nullptr || mode->value.text != "host");
}

/// Swarm gives an ingress port to one service only, so the parts cannot share it. On a single part, the port would fail
/// with that part's zone; as a host port, it would limit each node to one task. So the port is left out and reported.
/// Host ports, and ingress ports that Swarm chooses, do not conflict.
void drop_mesh_ports(StackService& part, std::vector<std::string>& dropped) {
  std::vector<model::PortMapping>& ports = part.service.ports;
  dropped.clear();
  for (const model::PortMapping& port : ports)
    if (is_mesh_port(port)) dropped.push_back(fmt::format("{}/{}", *port.published, port.protocol));
  ports.erase(std::remove_if(ports.begin(), ports.end(), is_mesh_port), ports.end());
  for (yaml::YamlField& entry : part.service.rest.entries) {
    if (entry.key != "ports") continue;
    for (const yaml::YamlValue& port : entry.value.items)
      if (is_mesh_entry(port)) dropped.push_back(port.find("published")->value.text);
    std::erase_if(entry.value.items, is_mesh_entry);
  }
}

void add_parts(const model::Cluster& cluster, const model::Service& service, const SwarmNodes& nodes,
               const std::vector<model::PlaceIndex>& zones, const std::string* names, Stack& stack) {
  const std::vector<int> shares = shares_of(service, zones.size());
  std::vector<std::string> dropped;
  for (std::size_t i = 0; i < zones.size(); ++i) {
    StackService part = whole_service(service, nodes);
    part.name = names[i];
    part.replicas = shares[i];
    part.constraints.push_back(zone_constraint(cluster.topology, zones[i]));
    // These labels have the same value on all nodes of a zone.
    const auto is_spent = [&](const std::string& preference) {
      return std::ranges::any_of(std::array{"group", "region", "zone"}, [&](const char* level) {
        return preference == "node.labels." + layout::spread_label(nodes.levels, level);
      });
    };
    part.preferences.erase(std::remove_if(part.preferences.begin(), part.preferences.end(), is_spent),
                           part.preferences.end());
    part.aliases = {service.name};
    part.per_place = service.scale == model::Scale::per_zone;
    if (zones.size() > 1) drop_mesh_ports(part, dropped);
    stack.services.push_back(std::move(part));
  }
  if (dropped.empty()) return;
  stack.unpublished.push_back({service.name, dropped, service.where});
  stack.notes.push_back(
      fmt::format("{0} is one service a zone, and Swarm gives an ingress port to one service only: {1} {2} not "
                  "published. Write mode = \"host\" on it, or publish the port of a service in front that reaches "
                  "all zones as {0}.",
                  service.name, fmt::join(dropped, ", "), dropped.size() == 1 ? "is" : "are"));
}

void add_services(const model::Cluster& cluster, Stack& stack) {
  const SwarmNodes nodes = swarm_nodes(cluster.topology);
  std::vector<std::vector<model::PlaceIndex>> zones(cluster.services.size());
  std::vector<ZonePart> parts;
  for (std::size_t i = 0; i < cluster.services.size(); ++i) {
    if (!is_split(cluster.services[i])) continue;
    zones[i] = zones_of(cluster.topology, cluster.services[i], nodes);
    for (const model::PlaceIndex zone : zones[i]) parts.push_back({i, zone});
  }
  const std::vector<std::string> names = part_names(cluster, parts);
  stack.services.reserve(cluster.services.size() + parts.size());
  std::size_t next = 0;
  for (std::size_t i = 0; i < cluster.services.size(); ++i) {
    const model::Service& service = cluster.services[i];
    if (zones[i].empty()) stack.services.push_back(whole_service(service, nodes));
    if (zones[i].empty() && is_split(service))
      stack.notes.push_back(
          fmt::format("{} is fixed to zones, but no zone has an active node that it may use: it is one service that "
                      "stays pending.",
                      service.name));
    add_parts(cluster, service, nodes, zones[i], names.data() + next, stack);
    next += zones[i].size();
  }
}

void add_host_services(const model::Cluster& cluster, Stack& stack) {
  for (const model::Service& service : cluster.services) {
    StackService copy;
    copy.name = service.name;
    copy.service = service;
    copy.service.scale = model::Scale::replicas;
    stack.services.push_back(std::move(copy));
    if (!service.constraints.empty())
      stack.notes.push_back(
          fmt::format("{}: `where` is Swarm's and is left out: every host runs all services.", service.name));
  }
}

/// Skips names with a variable: the object is only known at deploy time.
bool is_name(const model::Service& service, std::string_view source) {
  return !service.interpolate || !docker::holds_variable(source);
}

void collect_objects(Stack& stack) {
  std::set<std::string> networks, volumes, secrets, configs;
  for (const StackService& each : stack.services) {
    const model::Service& service = each.service;
    networks.insert(service.networks.begin(), service.networks.end());
    for (const model::Mount& mount : service.volumes)
      if (mount.type == "volume" && !mount.source.empty() && is_name(service, mount.source))
        volumes.insert(mount.source);
    for (const model::FileGrant& secret : service.secrets)
      if (is_name(service, secret.source)) secrets.insert(secret.source);
    for (const model::FileGrant& config : service.configs)
      if (is_name(service, config.source)) configs.insert(config.source);
  }
  const auto add_defined = [](const std::vector<yaml::YamlField>& definitions, std::set<std::string>& names) {
    for (const yaml::YamlField& definition : definitions) names.insert(definition.key);
  };
  add_defined(stack.definitions.networks, networks);
  add_defined(stack.definitions.volumes, volumes);
  add_defined(stack.definitions.secrets, secrets);
  add_defined(stack.definitions.configs, configs);
  stack.networks.assign(networks.begin(), networks.end());
  stack.volumes.assign(volumes.begin(), volumes.end());
  stack.secrets.assign(secrets.begin(), secrets.end());
  stack.configs.assign(configs.begin(), configs.end());
}

}  // namespace

std::optional<int> underlay_mtu(const model::Cluster& cluster) {
  std::optional<int> least = cluster.network.mtu;
  if (least) return least;
  for (const model::Link& link : cluster.links)
    if (link.mtu && (!least || *link.mtu < *least)) least = link.mtu;
  if (cluster.network.wireguard_port) return least.value_or(docker::kDefaultMtu) - docker::kWireguardOverhead;
  return least;
}

Stack make_stack(const model::Cluster& cluster) {
  Stack stack;
  if (!cluster.live) stack.name = cluster.name;
  stack.mtu = underlay_mtu(cluster);
  stack.definitions = cluster.objects;
  if (cluster.control == model::Control::centralized)
    add_services(cluster, stack);
  else
    add_host_services(cluster, stack);
  collect_objects(stack);
  add_storage_environment(cluster, stack);
  if (cluster.control == model::Control::centralized) stack.tree = stack_tree(stack, cluster);
  return stack;
}

bool is_on_mesh(const model::Service& service) {
  const yaml::YamlField* with_variables = service.rest.find("ports");
  return std::ranges::any_of(service.ports, is_mesh_port) ||
         (with_variables != nullptr && std::ranges::any_of(with_variables->value.items, is_mesh_entry));
}

}  // namespace planner::stackfile
