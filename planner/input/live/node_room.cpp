#include "planner/input/live/node_room.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

namespace planner::live {
namespace {

bool meets_all(const docker::NodeAttributes& node, const std::vector<docker::Constraint>& constraints) {
  return std::ranges::all_of(constraints, [&](const docker::Constraint& each) { return docker::matches(node, each); });
}

std::vector<docker::Plugin> plugins_in(const Spec& service) {
  std::vector<docker::Plugin> plugins;
  for (const Spec& mount : list_at(service, kMountsPath))
    if (const std::string driver = text_at(mount, "VolumeOptions/DriverConfig/Name");
        !driver.empty() && driver != "local")
      plugins.push_back({"Volume", driver});
  if (const std::string driver = text_at(service, "TaskTemplate/LogDriver/Name"); !driver.empty() && driver != "none")
    plugins.push_back({"Log", driver});
  return plugins;
}

bool has_plugins(const Node& node, const std::vector<docker::Plugin>& needed) {
  const auto is_installed = [&](const docker::Plugin& plugin) { return docker::has_plugin(*node.plugins, plugin); };
  return !node.plugins || std::ranges::all_of(needed, is_installed);
}

}  // namespace

void Share::add(const Share& other, std::int64_t times) {
  nano_cpus += other.nano_cpus * times;
  memory += other.memory * times;
  for (const auto& [kind, amount] : other.generic) generic[kind] += amount * times;
  if (times > 0) ports.insert(ports.end(), other.ports.begin(), other.ports.end());
}

Share share_of(const model::Service& service) {
  Share share{service.reserved().nano_cpus(), *service.reserved().memory};
  for (const auto& [kind, amount] : service.reserved().generic_amounts()) share.generic[kind] += amount;
  for (const model::PortMapping& port : service.ports)
    if (port.is_host() && *port.published > 0) share.ports.push_back({*port.protocol, *port.published});
  return share;
}

TaskNeeds needs_of(const ServiceSpec& service) {
  return {share_of(service), docker::read_placement(service.constraints).constraints, service.platforms,
          service.json ? plugins_in(*service.json) : std::vector<docker::Plugin>(), *service.max_per_node};
}

docker::Room room_on(const Node& node, const TaskNeeds& needs, const Share& held, std::int64_t own_tasks) {
  std::vector<std::int64_t> needed, free;
  for (const auto& [kind, amount] : needs.share.generic) {
    const auto has = std::ranges::find(node.generic, kind, &GenericResources::value_type::first);
    needed.push_back(amount);
    free.push_back((has == node.generic.end() ? 0 : has->second) -
                   (held.generic.contains(kind) ? held.generic.at(kind) : 0));
  }
  const docker::NodeAttributes attributes = attributes_of(node);
  return docker::room_on<docker::HostPort>(
      {.nano_cpus = node.nano_cpus ? *node.nano_cpus - held.nano_cpus : docker::kUnlimited,
       .memory = node.memory ? *node.memory - held.memory : docker::kUnlimited,
       .generic = free,
       .taken_ports = held.ports,
       .own_tasks = own_tasks,
       .takes_tasks = takes_tasks(node),
       .has_plugins = has_plugins(node, needs.plugins),
       .meets_constraints = meets_all(attributes, needs.constraints),
       .has_platform = docker::has_platform(attributes, needs.platforms)},
      {needs.share.nano_cpus, needs.share.memory, needed, needs.share.ports, needs.max_per_node});
}

bool may_run(const ServiceSpec& service, const Node& node) {
  const TaskNeeds needs = needs_of(service);
  // Without platforms, only the constraints show whether the image is one for Windows.
  return room_on(node, needs).tasks > 0 && docker::read_placement(service.constraints).unread.empty() &&
         (!needs.platforms.empty() || docker::may_run(attributes_of(node), needs.constraints));
}

Nodes fitting_nodes(const Swarm& swarm, const model::Service& service) {
  const std::vector<docker::Constraint> constraints = docker::read_placement(service.constraints).constraints;
  Nodes fitting;
  for (const Node& node : swarm.nodes)
    if (constraints.empty() || meets_all(attributes_of(node), constraints)) fitting.push_back(&node);
  return fitting;
}

Nodes usable_nodes(Nodes nodes) {
  std::erase_if(nodes, [](const Node* node) { return !takes_tasks(*node); });
  return nodes;
}

}  // namespace planner::live
