// haproxy.sh: gives load balancers their configuration, from the operator's machine. Those of a decentralized plan
// spread requests over service hosts; those of edges pass them on to their homes. Load balancers of a Swarm need none:
// its routing mesh spreads requests.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "embedded/haproxy.sh.hpp"
#include "planner/analysis/edges/balancing.hpp"
#include "planner/analysis/links/round_trips.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/scripts/machine_lines.hpp"
#include "planner/output/scripts/script_files.hpp"

namespace planner::scripts {
namespace {

/// How many other regions may take over from one. Each load balancer checks the hosts of all of them, so that without a
/// limit the checks would grow with the square of the regions.
constexpr std::size_t kRegionsTakingOver = 8;

/// The place's machines of this role as NAME=ADDRESS.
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
  for (const model::PlaceIndex i : edges::managed_entries(topology, home))
    entries.push_back(haproxy_word(topology.places[i].id) + "=" + haproxy_word(topology.places[i].endpoint));
  return entries;
}

void append_region(Shell& script, const model::Cluster& cluster, const edges::BalancedRegions& regions,
                   model::PlaceIndex index, const std::vector<model::PlaceIndex>& next) {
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
    append_machine_lines(script, "load_balancers_are", machines_in(cluster.topology, zone, model::Role::loadbalancer));
    if (!region.edge || !edges::balanced_ports(cluster).at_edges.empty())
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

void append_proxy_protocol(Shell& script, const model::Cluster& cluster) {
  for (const auto& [port, where] : cluster.network.proxy_protocol) script += Shell("  proxy_protocol {}\n", port);
  std::vector<std::string> at_edges = edges::haproxy_addresses(cluster, true);
  for (std::string& address : at_edges) address = haproxy_word(address);
  append_machine_lines(script, "edges_send_from", at_edges);
}

void append_haproxy_plan(Shell& script, const model::Cluster& cluster) {
  const edges::BalancedRegions regions = edges::balanced_regions(cluster);
  const edges::BalancedPorts ports = edges::balanced_ports(cluster);
  if (!ports.others.empty())
    script += "\n# Not balanced, because HAProxy passes on TCP only: " +
              shell_comment(fmt::to_string(fmt::join(ports.others, ", "))) + "\n";
  script += "\nplan() {\n";
  for (const int port : ports.tcp)
    script += Shell("  publish {} {}{}\n", port, port == edges::kHttpPort ? "http" : "tcp",
                    std::ranges::find(ports.at_edges, port) == ports.at_edges.end() ? Shell() : " edge");
  if (!cluster.network.proxy_protocol.empty()) append_proxy_protocol(script, cluster);
  IndexedVector<model::PlaceIndex, std::vector<model::PlaceIndex>> near;
  if (cluster.control == model::Control::decentralized) near = taking_over(cluster, regions.balanced);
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

std::string missing_haproxy_script(const model::Cluster& cluster) { return edges::why_not_balanced(cluster); }

std::vector<int> ports_of_haproxy(const model::Cluster& cluster) { return edges::balanced_ports(cluster).tcp; }

Shell emit_haproxy_script(const report::Report& report) {
  const model::Cluster& cluster = report.facts.cluster;
  Shell script = "#!/usr/bin/env bash\n# Load balancers of " + shell_comment(cluster.name) + ".\n";
  script += embedded::haproxy_sh::head;
  script += ssh_settings(cluster);
  append_haproxy_plan(script, cluster);
  return std::move(script) + kEndOfPlan + embedded::haproxy_sh::usage + remote_functions("haproxy.sh") +
         embedded::haproxy_sh::main;
}

}  // namespace planner::scripts
