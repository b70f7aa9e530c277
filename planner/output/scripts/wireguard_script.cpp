// wireguard.sh: the private network between the nodes, as WireGuard tunnels, from the operator's machine.
//
// The configuration of a node follows from its region alone, so the script holds a line for each node and a line for
// each pair of neighbouring regions, and grows linearly with the nodes. Private keys never leave their node.
#include <fmt/format.h>

#include "embedded/wireguard.sh.hpp"
#include "planner/analysis/links/tunnel_ways.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/scripts/machine_lines.hpp"
#include "planner/output/scripts/script_files.hpp"

namespace planner::scripts {
namespace {

/// Nodes with an address, and their regions by number, as `node` and `way` of the script take them.
Shell plan_of(const model::Cluster& cluster) {
  const model::Topology& topology = cluster.topology;
  const links::TunnelWays found = links::tunnel_ways(cluster);
  Shell script = "\nplan() {\n";
  for (const model::PlaceIndex region : found.regions)
    for (const model::NodeIndex index : model::nodes_of(topology.places[region])) {
      const model::Node& node = topology.nodes[index];
      if (node.address.empty()) continue;
      script += Shell("  node {} {} {} {}\n", node.id, topology.places[region].id, node.address, node.public_address);
    }
  bool relays = false;
  for (const links::TunnelWay& way : found.ways) {
    script += Shell("  way {} {}", topology.places[found.regions[at(way.from)]].id,
                    topology.places[found.regions[at(way.through)]].id);
    for (const int to : way.to) script += Shell(" {}", topology.places[found.regions[at(to)]].id);
    script += "\n";
    relays = relays || way.to.size() > 1;
  }
  script += "}\n";
  script += Shell("port={} mtu={} relays={}\n", *cluster.network.wireguard_port, *stackfile::underlay_mtu(cluster),
                  relays ? "1" : Shell());
  return script;
}

}  // namespace

std::string no_tunnels(const model::Cluster& cluster) {
  if (!cluster.network.wireguard_port) return "set wireguard_port under [network] to plan WireGuard tunnels";
  return links::has_tunnels(cluster) ? "" : "no node has an `address` inside the tunnels";
}

Shell emit_wireguard_script(const report::Report& report) {
  const model::Cluster& cluster = report.facts.cluster;
  Shell script =
      "#!/usr/bin/env bash\n# Joins the nodes of " + shell_comment(cluster.name) + " by WireGuard tunnels.\n";
  script += embedded::wireguard_sh::head;
  script += ssh_settings(cluster.network) + plan_of(cluster);
  return std::move(script) + kEndOfPlan + embedded::wireguard_sh::usage + remote_functions("wireguard.sh") +
         embedded::wireguard_sh::main;
}

}  // namespace planner::scripts
