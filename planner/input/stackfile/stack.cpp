#include "planner/input/stackfile/stack.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <vector>

#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/swarm_defaults.hpp"
#include "planner/base/model/node_labels.hpp"
#include "planner/base/model/service.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"
#include "planner/input/stackfile/swarm_terms.hpp"
#include "planner/input/stackfile/zone_parts.hpp"

namespace planner::stackfile {
namespace {

void set_once_label(model::Service& service) {
  if (service.label(model::kOnceLabel) == "true") return;
  std::erase_if(service.labels, [](const model::Pair& label) { return label.name == model::kOnceLabel; });
  service.labels.push_back({std::string(model::kOnceLabel), "true"});
}

/// Returns true if the user has asked for attempts without a limit, which the service no longer gets.
bool limit_attempts(model::Service& service) {
  model::RestartPolicy policy = service.restart.value_or(model::RestartPolicy());
  const bool has_limit = policy.max_attempts.is_open() || *policy.max_attempts > 0;
  const bool asks_for_attempts = service.restart && policy.condition != "none";
  if (asks_for_attempts && has_limit) {
    policy.condition = {"on-failure", policy.condition.where};
    policy.window = {};  // Swarm forgets the attempts before the window, so it might never give up.
  } else {
    policy.condition = {"none", policy.condition.where};
  }
  service.restart = std::move(policy);
  return asks_for_attempts && !has_limit;
}

bool has_one_completion(const model::Service& service) {
  return service.mode == "replicated-job" && service.count() == 1 && !service.replicas.is_open();
}

/// Sets the label and the restart policy, and the mode if the Swarm has several `managers`. It leaves any other service
/// as it is. Returns a sentence for each setting of the user that it has replaced.
std::vector<std::string> settle_single_run(model::Service& service, std::size_t managers) {
  if (!model::is_run_once(service)) return {};
  std::vector<std::string> notes;
  set_once_label(service);
  if (limit_attempts(service))
    notes.push_back(fmt::format(
        "{} runs once, so Swarm does not restart it after a failure. To allow some attempts, set max_attempts in its "
        "restart policy.",
        service.name));
  if (managers > 1 && has_one_completion(service)) {
    service.mode = {"replicated", service.mode.where};
    service.update = service.rollback = std::nullopt;  // They do not apply to a job.
    notes.push_back(fmt::format(
        "{} is a replicated service that runs once, because a Swarm with several managers may run a job twice.",
        service.name));
  }
  return notes;
}

std::string zone_constraint(const model::Topology& topology, model::PlaceIndex zone) {
  return "node.labels.zone == " + topology.places[zone].id;
}

bool is_mesh_port(const model::PortMapping& port) { return !port.is_host() && port.published.is_given(); }

/// Swarm gives an ingress port to one service only, so the parts cannot share it. On a single part, the port would fail
/// with that part's zone; as a host port, it would limit each node to one task. So the port is left out and reported.
/// Host ports, and ingress ports that Swarm chooses, do not conflict.
void drop_mesh_ports(model::Service& part, std::vector<std::string>& dropped) {
  dropped.clear();
  for (const model::PortMapping& port : part.ports)
    if (is_mesh_port(port))
      dropped.push_back(port.has_variable() ? port.published.written
                                            : fmt::format("{}/{}", *port.published, *port.protocol));
  std::erase_if(part.ports, is_mesh_port);
}

void add_parts(const model::Cluster& cluster, const model::Service& service, const SwarmNodes& nodes,
               const std::vector<model::PlaceIndex>& zones, const std::string* names, Stack& stack) {
  const std::vector<int> shares = shares_of(service, zones.size());
  std::vector<std::string> dropped;
  for (std::size_t i = 0; i < zones.size(); ++i) {
    model::Service part = with_placement(service, nodes);
    part.name = names[i];
    part.replicas = {shares[i], service.replicas.where,
                     service.replicas.has_variable() ? model::Given::by_default : model::Given::fixed};
    part.replicas.written = service.replicas.written;
    part.per_zone = part.strict_zone = false;
    part.constraints.push_back(zone_constraint(cluster.topology, zones[i]));
    // These labels have the same value on all nodes of a zone.
    const auto is_spent = [&](const model::Text& preference) {
      return std::ranges::any_of(std::array{"group", "region", "zone"}, [&](const char* level) {
        return preference == "node.labels." + model::spread_label(nodes.levels, level);
      });
    };
    part.preferences.erase(std::remove_if(part.preferences.begin(), part.preferences.end(), is_spent),
                           part.preferences.end());
    part.part_of = service.name;
    part.per_place = service.per_zone;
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
    if (zones[i].empty()) stack.services.push_back(with_placement(service, nodes));
    if (zones[i].empty() && is_split(service))
      stack.notes.push_back(
          fmt::format("{} is fixed to zones, but no zone has an active node that it may use: it is one service that "
                      "stays pending.",
                      service.name));
    add_parts(cluster, service, nodes, zones[i], names.data() + next, stack);
    next += zones[i].size();
  }
}

void settle_single_runs(const model::Cluster& cluster, Stack& stack) {
  if (cluster.control != model::Control::centralized || std::ranges::none_of(stack.services, model::is_run_once))
    return;
  const std::size_t managers = model::managers_of(cluster.topology).size();
  for (model::Service& service : stack.services)
    if (cluster.plans(service))
      for (std::string& note : settle_single_run(service, managers)) stack.notes.push_back(std::move(note));
}

void add_host_services(const model::Cluster& cluster, Stack& stack) {
  for (const model::Service& service : cluster.services) {
    model::Service& copy = stack.services.emplace_back(service);
    copy.mode = model::mode_of(false, service.is_job());
    copy.replicas = 1;
    copy.per_zone = false;
    copy.constraints.clear();
    copy.preferences.clear();
    if (!service.constraints.empty())
      stack.notes.push_back(
          fmt::format("{}: constraints have no effect without a Swarm: every host runs all services.", service.name));
  }
}

void collect_objects(Stack& stack) {
  std::set<std::string> networks, volumes, secrets, configs;
  // Which object a name with a variable means is known only at deploy time.
  const auto add = [](std::set<std::string>& names, const model::Text& name) {
    if (!name->empty() && !name.has_variable()) names.insert(*name);
  };
  for (const model::Service& service : stack.services) {
    for (const model::Attachment& network : service.networks) networks.insert(docker::written_text(network.name));
    for (const model::Mount& mount : service.volumes)
      if (mount.type == "volume") add(volumes, mount.source);
    for (const model::FileGrant& secret : service.secrets) add(secrets, secret.source);
    for (const model::FileGrant& config : service.configs) add(configs, config.source);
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

Stack stack_to_judge(const model::Cluster& cluster) {
  Stack stack;
  stack.name = model::implied_stack(cluster);
  stack.mtu = underlay_mtu(cluster);
  stack.definitions = cluster.objects;
  stack.shared = cluster.shared;
  if (cluster.control == model::Control::centralized)
    add_services(cluster, stack);
  else
    add_host_services(cluster, stack);
  settle_single_runs(cluster, stack);
  collect_objects(stack);
  for (model::Service& service : stack.services)
    for (std::string& note : add_appwrite_environment(cluster, service)) stack.notes.push_back(std::move(note));
  return stack;
}

Stack make_stack(const model::Cluster& cluster) {
  Stack stack = stack_to_judge(cluster);
  if (cluster.control == model::Control::centralized) stack.tree = stack_tree(stack, cluster);
  return stack;
}

const model::Service& declared_service(const model::Cluster& cluster, const model::Service& of_stack) {
  const auto found = std::ranges::find(cluster.services, of_stack.declared_name(), &model::Service::name);
  return found == cluster.services.end() ? of_stack : *found;
}

bool is_on_mesh(const model::Service& service) { return std::ranges::any_of(service.ports, is_mesh_port); }

}  // namespace planner::stackfile
