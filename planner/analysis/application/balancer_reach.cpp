#include "planner/analysis/application/balancer_reach.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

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

/// The application does not need its tools, so their ports lead no client to it.
std::vector<OpenPort> ports_of_application(const model::Cluster& cluster, const stackfile::Stack& stack) {
  std::map<std::string_view, const model::ServiceRole*> roles;
  for (std::size_t i = 0; i < cluster.roles.size(); ++i)
    roles.emplace(cluster.services[i].declared_name(), &cluster.roles[i]);
  std::vector<OpenPort> ports;
  for (const model::Service& service : stack.services) {
    const auto role = roles.find(service.declared_name());
    if (role == roles.end() || role->second->optional != model::Optional::no) continue;
    for (const model::PortMapping& port : service.ports) ports.push_back({&service, &port, role->second->store});
  }
  return ports;
}

/// Clients ask for the ports of the web and that of the DNS check. Without these, any port will do, but one of a store
/// only if there is no other.
std::vector<OpenPort> asked_ports(const model::Cluster& cluster, std::vector<OpenPort> ports) {
  const std::set<int> usual{80, 443, cluster.dns ? cluster.dns->check.port.value_or(443) : 443};
  const auto is_unusual = [&](const OpenPort& each) {
    const auto next = each.port->published ? usual.lower_bound(*each.port->published) : usual.end();
    return !each.port->has_variable() && (next == usual.end() || *next > each.port->last_published());
  };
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

std::string fix_for(const model::Cluster& cluster, const model::Service& service) {
  return fmt::format(
      "run {} on the load balancers with {}, or remove `mode: host` to use the routing mesh{}", service.declared_name(),
      cluster.plans(service) ? "`on = \"loadbalancer\"`" : "the constraint `node.labels.role == loadbalancer`",
      cluster.live ? "" : ". If your own proxy runs on the load balancers, set `own_balancer = true` under [network]");
}

std::vector<model::Hazard> hazards_of(const model::Cluster& cluster, const std::vector<OpenPort>& ports,
                                      const Listeners& listeners, Certainty certainty) {
  std::vector<model::Hazard> hazards;
  std::set<std::string_view> seen;
  for (const OpenPort& each : ports) {
    const std::string& name = each.service->declared_name();
    if (!seen.insert(name).second) continue;
    hazards.push_back({.rule = kUnansweredRule,
                       .service = name,
                       .harm = model::Harm::reach,
                       .kind = certainty,
                       .condition = {kUnansweredRule,
                                     "you forward requests to {} from the load balancers, which may not run it",
                                     {name}},
                       .why = listeners.by_luck.empty()
                                  ? "its port in host mode is open only on its own nodes, and none is a load balancer"
                                  : "its port in host mode is open only on its own nodes, and Swarm may prefer "
                                    "others to the load balancers",
                       .fix = fix_for(cluster, *each.service)});
  }
  return hazards;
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

BalancerReach find_balancer_reach(const model::Cluster& cluster, const stackfile::Stack& stack) {
  const model::Topology& topology = cluster.topology;
  if (cluster.network.own_balancer || std::ranges::none_of(topology.pools, is_balancer)) return {};
  const std::vector<OpenPort> all = ports_of_application(cluster, stack), asked = asked_ports(cluster, all);
  if (asked.empty()) return {};
  stackfile::EligibleNodes nodes(topology);
  Listeners listeners = listeners_of(topology, nodes, asked);
  if (listeners.in_mesh) return {};
  // A managed load balancer forwards requests to the nodes that its owner chooses.
  const bool has_managed = std::ranges::any_of(
      topology.places, [](const model::Place& place) { return !place.edge && !place.endpoint.empty(); });
  if (listeners.any() || has_managed) {
    std::ranges::sort(listeners.certain, {}, &stackfile::NodeRange::pool);
    return {.answering = std::move(listeners.certain), .hazards = {}};
  }
  // Without DNS it is not known where clients go, and the application may be meant for another port.
  const Certainty certainty = !cluster.dns || listeners_of(topology, nodes, all).any() ? Certainty::condition
                              : listeners.by_luck.empty()                              ? Certainty::certain
                                                                                       : Certainty::doubt;
  return {.answering = std::nullopt, .hazards = hazards_of(cluster, asked, listeners, certainty)};
}

}  // namespace planner::application
