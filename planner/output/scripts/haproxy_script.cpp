// haproxy.sh: gives load balancers their configuration, from the operator's machine. Those of a decentralized plan
// spread requests over service hosts; those of edges pass them on to their homes. Load balancers of a Swarm need none:
// its routing mesh spreads requests.
#include <fmt/format.h>

#include <algorithm>

#include "embedded/haproxy.sh.hpp"
#include "planner/analysis/links/round_trips.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/scripts/machine_lines.hpp"
#include "planner/output/scripts/script_files.hpp"

namespace planner::scripts {
namespace {

/// How many other regions may take over from one. Each load balancer checks the hosts of all of them, so that without a
/// limit the checks would grow with the square of the regions.
constexpr std::size_t kRegionsTakingOver = 8;

constexpr int kHttpPort = 80;

bool is_decentralized(const model::Cluster& cluster) { return cluster.control == model::Control::decentralized; }

bool runs_on(const model::Service& service, model::Role role) {
  return std::find(service.on.begin(), service.on.end(), role) != service.on.end();
}

/// A port in host mode is open only where the service runs.
bool reaches_balancers(const model::Cluster& cluster, const model::Service& service, const model::PortMapping& port) {
  if (is_decentralized(cluster)) return runs_on(service, model::Role::service);
  return port.mode != "host" || runs_on(service, model::Role::loadbalancer);
}

struct BalancedPorts {
  std::vector<int> tcp;             // sorted
  std::vector<int> at_edges;        // of services that run at edges too
  std::vector<std::string> others;  // "53/udp of dns": HAProxy passes on TCP only
};

BalancedPorts balanced_ports(const model::Cluster& cluster) {
  BalancedPorts ports;
  for (const model::Service& service : cluster.services)
    for (const model::PortMapping& port : service.ports) {
      if (!port.published || port.has_variable() || !reaches_balancers(cluster, service, port)) continue;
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

/// True if service hosts of edges have something to serve.
bool runs_at_edges(const model::Cluster& cluster) { return !balanced_ports(cluster).at_edges.empty(); }

/// Regions that a part of the plan needs.
struct Regions {
  IndexedVector<model::PlaceIndex, bool> balanced;  // their load balancers run HAProxy
  IndexedVector<model::PlaceIndex, bool> homes;     // of edges
};

Regions find_regions(const model::Cluster& cluster) {
  const model::Topology& topology = cluster.topology;
  Regions regions;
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

/// Pools whose machines the configurations name.
std::vector<model::PoolIndex> named_pools(const model::Cluster& cluster, const Regions& regions) {
  const model::Topology& topology = cluster.topology;
  const bool at_edges = runs_at_edges(cluster);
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

/// The place's machines of this role as NAME=ADDRESS. Quoting for HAProxy changes no host name and no address that a
/// spec accepts, so that the same words serve to reach the machines.
std::vector<std::string> machines_in(const model::Topology& topology, const model::Place& place, model::Role role) {
  std::vector<std::string> machines;
  for (const model::PoolIndex i : model::pools_of(place)) {
    if (topology.pools[i].role != role) continue;
    for (const model::NodeIndex node : model::nodes_of(topology.pools[i]))
      machines.push_back(haproxy_word(topology.nodes[node].id) + "=" + haproxy_word(topology.nodes[node].address));
  }
  return machines;
}

/// What edges reach in a home: its load balancers, and the managed ones in it and around it.
std::vector<std::string> entries_of(const model::Topology& topology, model::PlaceIndex home) {
  std::vector<std::string> entries = machines_in(topology, topology.places[home], model::Role::loadbalancer);
  std::vector<model::PlaceIndex> places = topology.places[home].children;
  for (std::optional<model::PlaceIndex> here = home; here; here = topology.places[*here].parent)
    places.push_back(*here);
  for (const model::PlaceIndex i : places)
    if (const model::Place& place = topology.places[i]; !place.endpoint.empty())
      entries.push_back(haproxy_word(place.id) + "=" + haproxy_word(place.endpoint));
  return entries;
}

void append_region(Shell& script, const model::Cluster& cluster, const Regions& regions, model::PlaceIndex index,
                   const std::vector<model::PlaceIndex>& next) {
  const model::Topology& topology = cluster.topology;
  const model::Place& region = topology.places[index];
  script += region.edge ? Shell("  edge_region ") : "  region ";
  script += Shell::of(haproxy_word(region.id));
  for (const model::PlaceIndex other : next) {
    script += " ";
    script += Shell::of(haproxy_word(topology.places[other].id));
  }
  script += "\n";
  if (regions.homes[index]) append_machine_lines(script, "entries_are", entries_of(topology, index));
  if (!regions.balanced[index]) return;
  for (const model::PlaceIndex child : region.children) {
    const model::Place& zone = topology.places[child];
    script += "  zone ";
    script += Shell::of(haproxy_word(zone.id));
    script += "\n";
    append_machine_lines(script, "load_balancers_are", machines_in(topology, zone, model::Role::loadbalancer));
    if (!region.edge || runs_at_edges(cluster))
      append_machine_lines(script, "service_hosts", machines_in(topology, zone, model::Role::service));
  }
}

/// A region inside the places of [residency] passes requests on to no region outside.
IndexedVector<model::PlaceIndex, std::vector<model::PlaceIndex>> taking_over(
    const model::Cluster& cluster, IndexedVector<model::PlaceIndex, bool> regions) {
  auto near = links::nearest_regions(cluster, regions, kRegionsTakingOver);
  if (!cluster.residency) return near;
  for (const model::PlaceIndex i : regions.indices())
    if (!model::lies_in(cluster.topology, i, cluster.residency->places)) regions[i] = false;
  const auto inside = links::nearest_regions(cluster, regions, kRegionsTakingOver);
  for (const model::PlaceIndex i : regions.indices())
    if (regions[i]) near[i] = inside[i];
  return near;
}

void append_haproxy_plan(Shell& script, const model::Cluster& cluster) {
  const Regions regions = find_regions(cluster);
  const BalancedPorts ports = balanced_ports(cluster);
  if (!ports.others.empty())
    script += "\n# Not balanced, because HAProxy passes on TCP only: " +
              shell_comment(fmt::to_string(fmt::join(ports.others, ", "))) + "\n";
  script += "\nplan() {\n";
  for (const int port : ports.tcp)
    script += Shell("  publish {} {}{}\n", port, port == kHttpPort ? "http" : "tcp",
                    std::ranges::find(ports.at_edges, port) == ports.at_edges.end() ? Shell() : " edge");
  IndexedVector<model::PlaceIndex, std::vector<model::PlaceIndex>> near;
  if (is_decentralized(cluster)) near = taking_over(cluster, regions.balanced);
  for (const model::PlaceIndex i : cluster.topology.places.indices()) {
    if (!regions.balanced[i] && !regions.homes[i]) continue;
    const model::Place& region = cluster.topology.places[i];
    append_region(script, cluster, regions, i,
                  region.edge    ? region.home
                  : near.empty() ? std::vector<model::PlaceIndex>{}
                                 : near[i]);
  }
  script += "}\n";
}

}  // namespace

std::string missing_haproxy_script(const model::Cluster& cluster) {
  const model::Topology& topology = cluster.topology;
  const Regions regions = find_regions(cluster);
  if (std::find(regions.balanced.begin(), regions.balanced.end(), true) == regions.balanced.end())
    return "the load balancers of a Swarm need no configuration: its routing mesh spreads requests over the services";
  if (balanced_ports(cluster).tcp.empty()) return "no service publishes a TCP port, so there is nothing to balance";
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
    if (!place.home.empty() && std::all_of(place.home.begin(), place.home.end(),
                                           [&](model::PlaceIndex home) { return entries_of(topology, home).empty(); }))
      return fmt::format("no home of {} has a load balancer, so there is nothing that it could pass requests to",
                         place.id);
  if (unknown > 0)
    return fmt::format("the spec has no address for {} of the {} load balancers and service hosts", unknown, machines);
  return {};
}

std::vector<int> ports_of_haproxy(const model::Cluster& cluster) { return balanced_ports(cluster).tcp; }

Shell emit_haproxy_script(const report::Report& report) {
  const model::Cluster& cluster = report.facts.cluster;
  Shell script = "#!/usr/bin/env bash\n# Load balancers of " + shell_comment(cluster.name) + ".\n";
  script += embedded::haproxy_sh::head;
  append_remote_functions(script, "haproxy.sh");
  script += embedded::haproxy_sh::configuration;
  append_haproxy_plan(script, cluster);
  script += embedded::haproxy_sh::main;
  return script;
}

}  // namespace planner::scripts
