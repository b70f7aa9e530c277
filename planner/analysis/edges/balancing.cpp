// HAProxy balances over the service hosts in a decentralized plan, and over the home regions of edges in any plan.
#include "planner/analysis/edges/balancing.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "planner/base/catalogue/data_ports.hpp"
#include "planner/base/docker/address.hpp"

namespace planner::edges {
namespace {

bool is_decentralized(const model::Cluster& cluster) { return cluster.control == model::Control::decentralized; }

bool runs_on_role(const model::Service& service, model::Role role) {
  return std::find(service.on.begin(), service.on.end(), role) != service.on.end();
}

/// A port in host mode is open only where the service runs.
bool reaches_balancers(const model::Cluster& cluster, const model::Service& service, const model::PortMapping& port) {
  if (is_decentralized(cluster)) return runs_on_role(service, model::Role::service);
  return port.mode != "host" || cluster.network.own_balancer || runs_on_role(service, model::Role::loadbalancer);
}

/// Returns the pools whose machines appear in the HAProxy configurations.
std::vector<model::PoolIndex> named_pools(const model::Cluster& cluster, const BalancedRegions& regions) {
  const model::Topology& topology = cluster.topology;
  const bool at_edges = !balanced_ports(cluster).at_edges.empty();
  std::vector<model::PoolIndex> pools;
  for (const model::PoolIndex i : topology.pools.indices()) {
    const model::Pool& pool = topology.pools[i];
    const model::PlaceIndex region = *model::ancestor(topology, pool.place, model::Level::region);
    const bool balancer = pool.role == model::Role::loadbalancer && (regions.balanced[region] || regions.homes[region]);
    const bool host =
        pool.role == model::Role::service && (topology.places[region].edge ? at_edges : is_decentralized(cluster));
    if (balancer || host) pools.push_back(i);
  }
  return pools;
}

bool has_named_entry(const model::Topology& topology, model::PlaceIndex home) {
  for (const model::PoolIndex pool : model::pools_of(topology.places[home]))
    if (topology.pools[pool].role == model::Role::loadbalancer && topology.pools[pool].node_count > 0) return true;
  return !managed_entries(topology, home).empty();
}

}  // namespace

BalancedPorts balanced_ports(const model::Cluster& cluster) {
  BalancedPorts ports;
  for (const model::Service& service : cluster.services)
    for (const model::PortMapping& port : service.ports) {
      if (!port.is_fixed() || catalogue::is_private_port(service, port) || !reaches_balancers(cluster, service, port))
        continue;
      if (service.edge && port.protocol == "tcp") ports.at_edges.push_back(*port.published);
      if (port.protocol == "tcp")
        ports.tcp.push_back(*port.published);
      else
        ports.others.push_back(fmt::format("{}/{} of {}", *port.published, *port.protocol, service.name));
    }
  std::sort(ports.tcp.begin(), ports.tcp.end());
  ports.tcp.erase(std::unique(ports.tcp.begin(), ports.tcp.end()), ports.tcp.end());
  return ports;
}

BalancedRegions balanced_regions(const model::Cluster& cluster) {
  const model::Topology& topology = cluster.topology;
  BalancedRegions regions;
  regions.balanced.assign(topology.places.size(), false);
  regions.homes.assign(topology.places.size(), false);
  for (const model::PlaceIndex i : topology.places.indices()) {
    const model::Place& place = topology.places[i];
    if (place.level != model::Level::region) continue;
    regions.balanced[i] = place.edge || is_decentralized(cluster);
    for (const model::PlaceIndex home : place.home) regions.homes[home] = true;
  }
  return regions;
}

std::vector<model::PlaceIndex> managed_entries(const model::Topology& topology, model::PlaceIndex region) {
  std::vector<model::PlaceIndex> places = topology.places[region].children;
  for (std::optional<model::PlaceIndex> here = region; here; here = topology.places[*here].parent)
    places.push_back(*here);
  std::erase_if(places, [&](model::PlaceIndex place) { return topology.places[place].endpoint.empty(); });
  return places;
}

std::vector<std::string> haproxy_addresses(const model::Cluster& cluster, bool only_at_edges) {
  const model::Topology& topology = cluster.topology;
  const BalancedRegions regions = balanced_regions(cluster);
  std::vector<const model::Node*> senders;
  bool over_internet = false;  // A machine that connects to a public address does so from its own public one.
  for (const model::PoolIndex i : named_pools(cluster, regions)) {
    const model::Pool& pool = topology.pools[i];
    const model::PlaceIndex region = *model::ancestor(topology, pool.place, model::Level::region);
    const bool sends = only_at_edges ? topology.places[region].edge : regions.balanced[region];
    for (const model::NodeIndex index : model::nodes_of(pool)) {
      const std::optional<docker::Subnet> address = docker::parse_subnet(topology.nodes[index].address);
      over_internet = over_internet || (address && !docker::is_private(*address));
      if (sends && pool.role == model::Role::loadbalancer) senders.push_back(&topology.nodes[index]);
    }
  }
  std::vector<std::string> addresses;
  for (const model::Node* node : senders) {
    addresses.push_back(node->address);
    if (!over_internet || cluster.network.wireguard_port) continue;
    for (const std::string& outside : {node->public_address, node->second_public})
      if (outside != node->address && docker::parse_subnet(outside)) addresses.push_back(outside);
  }
  return addresses;
}

std::string why_not_balanced(const model::Cluster& cluster) {
  const model::Topology& topology = cluster.topology;
  const BalancedRegions regions = balanced_regions(cluster);
  if (std::find(regions.balanced.begin(), regions.balanced.end(), true) == regions.balanced.end())
    return "the load balancers of a Swarm need no configuration: its routing mesh spreads requests over the services";
  if (balanced_ports(cluster).tcp.empty()) {
    for (const model::Service& service : cluster.services)
      if (std::ranges::any_of(service.ports, &model::PortMapping::has_variable))
        return fmt::format("the ports of {} have variables, and a load balancer needs their numbers", service.name);
    return "no service publishes a TCP port, so there is nothing to balance";
  }
  int balancers = 0, machines = 0, unknown = 0;
  for (const model::PoolIndex i : named_pools(cluster, regions)) {
    const model::Pool& pool = topology.pools[i];
    const model::PlaceIndex region = *model::ancestor(topology, pool.place, model::Level::region);
    if (pool.role == model::Role::loadbalancer && regions.balanced[region]) balancers += pool.count;
    machines += pool.count;
    if (pool.scaling) unknown += pool.count;
    for (const model::NodeIndex node : model::nodes_of(pool)) unknown += topology.nodes[node].address.empty() ? 1 : 0;
  }
  if (balancers == 0) return "the plan has no load balancer to configure";
  for (const model::Place& place : topology.places)
    if (!place.home.empty() &&
        std::ranges::none_of(place.home, [&](model::PlaceIndex home) { return has_named_entry(topology, home); }))
      return fmt::format("no home of {} has a load balancer, so there is nothing that it could pass requests to",
                         place.id);
  if (unknown > 0)
    return fmt::format("the spec has no address for {} of the {} load balancers and service hosts", unknown, machines);
  return {};
}

}  // namespace planner::edges
