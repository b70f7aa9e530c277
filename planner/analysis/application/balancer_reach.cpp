#include "planner/analysis/application/balancer_reach.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "planner/base/catalogue/data_ports.hpp"
#include "planner/base/docker/variables.hpp"

namespace planner::application {
namespace {

using Certainty = text::Bearing::Kind;
using NodeRanges = std::vector<stackfile::NodeRange>;

struct OpenPort {
  const model::Service* service;
  const model::PortMapping* port;
  bool of_store;
};

/// Says on which load balancers some ports are open.
struct Listeners {
  bool in_mesh = false;
  NodeRanges certain;  // Their service has a task on each of these, or can have one nowhere else.
  NodeRanges by_luck;  // Swarm may put all tasks on other nodes.

  bool any() const { return in_mesh || !certain.empty(); }
};

bool takes_tasks(const model::Pool& pool) { return pool.in_swarm && pool.availability != model::Availability::drain; }

bool is_balancer(const model::Pool& pool) { return takes_tasks(pool) && pool.role == model::Role::loadbalancer; }

/// Says how requests can enter the application. Its tools do not count, because it does not need them.
struct WaysIn {
  std::vector<OpenPort> required, all;  // `all` adds the ports of the services that are declared optional.
  bool without_port = false;            // It has a tunnel, or a proxy on the network of its host.
};

WaysIn ways_in(const model::Cluster& cluster, const stackfile::Stack& stack) {
  std::map<std::string_view, const model::ServiceRole*> roles;
  for (std::size_t i = 0; i < cluster.roles.size(); ++i)
    roles.emplace(cluster.services[i].declared_name(), &cluster.roles[i]);
  WaysIn ways;
  for (const model::Service& service : stack.services) {
    const auto found = roles.find(service.declared_name());
    if (found == roles.end() || found->second->optional == model::Optional::tool) continue;
    const model::ServiceRole& role = *found->second;
    ways.without_port = ways.without_port || (role.published && service.ports.empty());
    for (const model::PortMapping& port : service.ports) {
      ways.all.push_back({&service, &port, role.store});
      if (role.optional == model::Optional::no) ways.required.push_back(ways.all.back());
    }
  }
  return ways;
}

/// Returns true for the ports of the web, and for that of the DNS check.
bool is_usual(const model::Cluster& cluster, const model::PortMapping& port) {
  const auto covers = [&](int number) { return *port.published <= number && number <= port.last_published(); };
  const bool is_checked = port.published && cluster.dns && cluster.dns->check.port && covers(*cluster.dns->check.port);
  return port.published && port.protocol == "tcp" && (covers(80) || covers(443) || is_checked);
}

/// Clients ask for the usual ports. Without these, any port will do, but one of a store only if there is no other.
std::vector<OpenPort> asked_ports(const model::Cluster& cluster, std::vector<OpenPort> ports) {
  const auto is_unusual = [&](const OpenPort& each) { return !is_usual(cluster, *each.port); };
  if (!std::ranges::all_of(ports, is_unusual)) std::erase_if(ports, is_unusual);
  if (!std::ranges::all_of(ports, &OpenPort::of_store))
    std::erase_if(ports, [](const OpenPort& each) { return each.of_store; });
  return ports;
}

Listeners listeners_of(const model::Topology& topology, stackfile::EligibleNodes& nodes,
                       const std::vector<OpenPort>& ports) {
  Listeners found;
  for (const auto& [service, port, of_store] : ports) {
    found.in_mesh = found.in_mesh || !port->is_host();
    if (found.in_mesh) break;
    NodeRanges balancers;
    int eligible = 0;
    bool elsewhere = false, may_grow = false;
    for (const stackfile::NodeRange& run : nodes.of(*service).runs) {
      const model::Pool& pool = topology.pools[run.pool];
      if (!takes_tasks(pool)) continue;
      eligible += run.count;
      may_grow = may_grow || pool.scaling;
      if (is_balancer(pool)) balancers.push_back(run);
      elsewhere = elsewhere || !is_balancer(pool);
    }
    // A node has room for only one task with a port in host mode.
    const bool everywhere = service->is_global() || (!may_grow && service->count() >= eligible);
    NodeRanges& kind = everywhere || !elsewhere ? found.certain : found.by_luck;
    kind.insert(kind.end(), balancers.begin(), balancers.end());
  }
  return found;
}

/// Returns the usual ports that no load balancer has, although it has others.
std::vector<OpenPort> closed_ports(const model::Cluster& cluster, stackfile::EligibleNodes& nodes,
                                   const std::vector<OpenPort>& asked) {
  std::map<int, std::vector<OpenPort>> by_number;
  for (const OpenPort& each : asked)
    if (is_usual(cluster, *each.port)) by_number[*each.port->published].push_back(each);
  std::vector<OpenPort> closed;
  for (const auto& [number, ports] : by_number)
    if (!listeners_of(cluster.topology, nodes, ports).any()) closed.insert(closed.end(), ports.begin(), ports.end());
  return closed;
}

/// A proxy on the managers usually reads their Docker socket, so it cannot move.
std::string fix_for(const model::Cluster& cluster, const model::Service& service) {
  const auto names_managers = [](const model::Text& each) {
    return each->find("==") != std::string::npos && each->ends_with("manager");
  };
  std::string fix = "remove `mode: host` from its ports, to use the routing mesh";
  if (std::ranges::none_of(service.constraints, names_managers))
    fix = fmt::format("run {} on every load balancer, with {} and no constraint that excludes them. Or {}",
                      service.declared_name(),
                      cluster.plans(service) ? "`on = \"loadbalancer\"`, `global = true`"
                                             : "`mode: global`, the constraint `node.labels.role == loadbalancer`",
                      fix);
  if (cluster.live) return fix;
  return fix + ". If your own proxy runs on the load balancers, set `own_balancer = true` under [network]";
}

std::vector<model::Hazard> hazards_of(const model::Cluster& cluster, const std::vector<OpenPort>& ports,
                                      const Listeners& listeners, Certainty certainty) {
  std::vector<model::Hazard> hazards;
  std::set<std::string_view> seen;
  for (const OpenPort& each : ports) {
    const std::string& name = each.service->declared_name();
    if (!seen.insert(name).second) continue;
    hazards.push_back(
        {.rule = kUnansweredRule,
         .service = name,
         .harm = model::Harm::reach,
         .kind = certainty,
         .condition = {kUnansweredRule, "your own proxy on the load balancers forwards requests to {}", {name}},
         .why = listeners.by_luck.empty()
                    ? "its port in host mode is open only on its own nodes, and none is a load balancer"
                    : "its port in host mode is open only on its own nodes, and Swarm may prefer "
                      "others to the load balancers",
         .fix = fix_for(cluster, *each.service)});
  }
  return hazards;
}

constexpr const char* kOwnBalancer =
    "if you configure the load balancers yourself, set `own_balancer = true` under [network]";

model::VariableNames variables_of_ports(const model::Service& service) {
  model::VariableNames names;
  for (const model::PortMapping& port : service.ports)
    for (const std::string& written : {port.published.written, port.target.written, port.protocol.written})
      for (const docker::VariableUse& use : docker::variables_of(written).found) names.emplace(use.name);
  return names;
}

std::string fix_for_variables(const model::VariableNames& names) {
  return fmt::format("set {} in an env file of the spec", fmt::join(names, ", "));
}

model::Hazard hazard_of_no_port(const model::VariableNames& variables) {
  return {.rule = kUnansweredRule,
          .service = "",
          .harm = model::Harm::reach,
          .condition = {kUnansweredRule, "no client needs the load balancers, which have no TCP port to forward to"},
          .why = "no container publishes a TCP port with a fixed number on all addresses of its host",
          .fix = variables.empty() ? fmt::format("run a service with a port such as \"80:8080\"; or, {}", kOwnBalancer)
                                   : fix_for_variables(variables)};
}

model::Hazard hazard_of_other_ports(const model::Service& service, std::string why, std::string fix) {
  return {.rule = kUnansweredRule,
          .service = service.name,
          .harm = model::Harm::reach,
          .condition = {kUnansweredRule,
                        "no client needs the load balancers for the ports of {} that they do not forward",
                        {service.name}},
          .why = std::move(why),
          .fix = std::move(fix)};
}

/// Without a Swarm, HAProxy forwards the TCP ports that the service hosts publish with a number and on all addresses.
std::vector<model::Hazard> hazards_on_hosts(const model::Cluster& cluster) {
  const auto runs_haproxy = [](const model::Pool& pool) { return pool.role == model::Role::loadbalancer; };
  if (cluster.network.own_balancer || cluster.services.empty() || cluster.services_unread ||
      std::ranges::none_of(cluster.topology.pools, runs_haproxy))
    return {};
  const auto is_other_protocol = [](const model::PortMapping& port) { return port.is_fixed() && !port.is_fixed_tcp(); };
  std::vector<model::Hazard> hazards;
  model::VariableNames all_variables;
  bool answers = false;
  for (const model::Service& service : cluster.services) {
    if (service.placeholder) return {};
    if (service.count() == 0) continue;
    for (const model::PortMapping& port : service.ports)
      answers = answers || catalogue::is_port_for_clients(service, port);
    if (const model::VariableNames variables = variables_of_ports(service); !variables.empty()) {
      all_variables.insert(variables.begin(), variables.end());
      hazards.push_back(hazard_of_other_ports(
          service, fmt::format("a port of {} depends on {}", service.name, fmt::join(variables, ", ")),
          fix_for_variables(variables)));
    }
    if (const auto port = std::ranges::find_if(service.ports, is_other_protocol); port != service.ports.end())
      hazards.push_back(hazard_of_other_ports(service,
                                              fmt::format("{} publishes port {}/{}, but HAProxy knows only TCP",
                                                          service.name, *port->published, *port->protocol),
                                              kOwnBalancer));
  }
  return answers ? hazards : std::vector{hazard_of_no_port(all_variables)};
}

}  // namespace

bool BalancerReach::counts(model::PoolIndex pool, std::optional<model::NodeIndex> node) const {
  if (!answering) return true;
  const auto first = std::ranges::lower_bound(*answering, pool, {}, &stackfile::NodeRange::pool);
  const auto end = std::ranges::upper_bound(*answering, pool, {}, &stackfile::NodeRange::pool);
  return std::any_of(first, end, [&](const stackfile::NodeRange& run) {
    return !node || (*node >= run.first && node->value() < run.first.value() + run.count);
  });
}

bool BalancerReach::answers(const model::Topology& topology, model::PoolIndex pool,
                            std::optional<model::NodeIndex> node) const {
  return !topology.pools[pool].in_swarm || (!none_answers && counts(pool, node));
}

BalancerReach find_balancer_reach(const model::Cluster& cluster, const stackfile::Stack& stack) {
  const model::Topology& topology = cluster.topology;
  if (cluster.control == model::Control::decentralized) return {std::nullopt, false, hazards_on_hosts(cluster)};
  if (cluster.network.own_balancer || std::ranges::none_of(topology.pools, is_balancer)) return {};
  const WaysIn ways = ways_in(cluster, stack);
  const std::vector<OpenPort> asked = asked_ports(cluster, ways.required);
  if (asked.empty()) return {};
  stackfile::EligibleNodes nodes(topology);
  Listeners listeners = listeners_of(topology, nodes, asked);
  // A managed load balancer forwards requests to the nodes that its owner chooses.
  const bool has_managed = std::ranges::any_of(
      topology.places, [](const model::Place& place) { return !place.edge && !place.endpoint.empty(); });
  BalancerReach reach;
  if (listeners.any() || has_managed) {
    std::ranges::sort(listeners.certain, {}, &stackfile::NodeRange::pool);
    if (!listeners.in_mesh) reach.answering = listeners.certain;
    reach.in_mesh = listeners.in_mesh;
    const std::vector<OpenPort> closed = has_managed ? std::vector<OpenPort>() : closed_ports(cluster, nodes, asked);
    reach.hazards = hazards_of(cluster, closed, listeners_of(topology, nodes, closed), Certainty::condition);
    return reach;
  }
  // A running Swarm cannot declare `own_balancer`. Clients may also have another way in, or none may need a store.
  const bool may_be_meant =
      cluster.live || ways.without_port || asked.front().of_store || listeners_of(topology, nodes, ways.all).any();
  const Certainty certainty = may_be_meant                ? Certainty::condition
                              : listeners.by_luck.empty() ? Certainty::certain
                                                          : Certainty::doubt;
  reach.none_answers = certainty == Certainty::certain;
  reach.hazards = hazards_of(cluster, asked, listeners, certainty);
  return reach;
}

BalancerReach find_balancer_reach(const model::Cluster& cluster) {
  const auto has_host_port = [](const model::Service& service) {
    return std::ranges::any_of(service.ports, &model::PortMapping::is_host);
  };
  const auto has_port = [](const model::Service& service) { return !service.placeholder && !service.ports.empty(); };
  if (std::ranges::any_of(cluster.services, has_host_port))
    return find_balancer_reach(cluster, stackfile::stack_to_judge(cluster));
  const bool has_mesh = cluster.control == model::Control::centralized && !cluster.network.own_balancer;
  return {.in_mesh = has_mesh && std::ranges::any_of(cluster.services, has_port)};
}

}  // namespace planner::application
