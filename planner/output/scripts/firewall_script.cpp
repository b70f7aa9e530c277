// firewall.sh: rules for nftables, one set for each kind of machine, and their way to every machine.
//
// The rules are the table of flows, in a chain that two hooks share. `input` sees what is delivered to the machine
// itself. It does not see published ports: Docker rewrites their destination (DNAT, priority -100) and forwards them to
// a container. So `published` sees packets for an address of this machine before that, at priority -150, while they
// still have the port that the client asked for. Both must agree; what containers exchange with other machines
// is Docker's to judge.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <vector>

#include "embedded/firewall.sh.hpp"
#include "planner/base/docker/swarm_defaults.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/scripts/firewall_flows.hpp"
#include "planner/output/scripts/machine_lines.hpp"
#include "planner/output/scripts/script_files.hpp"

namespace planner::scripts {
namespace {

/// Machines with the same rules.
struct Kind {
  model::Role role = model::Role::worker;
  bool in_swarm = true;
};

std::string name_of(const Kind& kind, model::Control control) {
  const bool edge = control == model::Control::centralized && !kind.in_swarm;
  return fmt::format("{}{}", edge ? "edge-" : "", model::name_of(kind.role));
}

std::vector<Kind> kinds_of(const model::Topology& topology) {
  std::vector<Kind> kinds;
  for (const bool in_swarm : {true, false})
    for (const model::Role role :
         {model::Role::manager, model::Role::loadbalancer, model::Role::worker, model::Role::service})
      if (std::ranges::any_of(topology.pools, [&](const model::Pool& pool) {
            return pool.role == role && pool.in_swarm == in_swarm && (pool.node_count > 0 || pool.scaling);
          }))
        kinds.push_back({role, in_swarm});
  return kinds;
}

struct AddressSet {
  Origin origin;
  std::string_view name;
  OriginAddresses addresses;
};

std::vector<AddressSet> address_sets(const model::Cluster& cluster) {
  std::vector<AddressSet> sets{{Origin::operators, "operators", {}},         {Origin::swarm, "swarm", {}},
                               {Origin::loadbalancers, "loadbalancers", {}}, {Origin::tunnel_ends, "tunnel_ends", {}},
                               {Origin::name_servers, "name_servers", {}},   {Origin::in_tunnels, "in_tunnels", {}}};
  for (AddressSet& set : sets) set.addresses = addresses_of(cluster, set.origin);
  return sets;
}

void append_set(Shell& text, std::string_view name, int family, const std::vector<std::string>& addresses) {
  constexpr std::size_t kWidth = 110;
  if (addresses.empty()) return;
  text +=
      Shell("  set {}{} {{\n    type ipv{}_addr; flags interval; auto-merge\n    elements = {{", name, family, family);
  std::size_t line_start = text.size() - 16;
  for (std::size_t i = 0; i < addresses.size(); ++i) {
    if (i > 0) text += ",";
    if (text.size() - line_start > kWidth) {
      line_start = text.size() + 1;
      text += "\n     ";
    }
    text += " " + Shell::of(addresses[i]);
  }
  text += " }\n  }\n";
}

/// "80, 443, 8000-8010"
Shell port_list(const std::vector<int>& ports) {
  Shell text;
  for (std::size_t i = 0; i < ports.size(); ++i) {
    const int first = ports[i];
    while (i + 1 < ports.size() && ports[i + 1] == ports[i] + 1) ++i;
    text += Shell("{}{}", text.empty() ? Shell() : ", ", first);
    if (ports[i] != first) text += Shell("-{}", ports[i]);
  }
  return text;
}

Shell matched(const Flow& flow) {
  if (flow.ports.empty()) return "meta l4proto 50";  // a name would need /etc/protocols
  if (flow.why == "ssh") return "tcp dport $ssh_port";
  return Shell("{} dport {{ {} }}", flow.protocol, port_list(flow.ports));
}

void append_flow(Shell& text, const Flow& flow, const std::vector<AddressSet>& sets) {
  const Shell rule = Shell("{} accept comment \"{}\"\n", matched(flow), shell_comment(flow.why));
  if (!flow.source.empty()) text += Shell("    # {}\n", shell_comment(flow.source));
  if (flow.from == Origin::anyone && !flow.to_name_servers) text += "    " + rule;
  for (const AddressSet& set : sets) {
    if (set.origin != (flow.to_name_servers ? Origin::name_servers : flow.from)) continue;
    const std::string_view end = flow.to_name_servers ? "daddr" : "saddr";
    if (!set.addresses.v4.empty()) text += Shell("    ip {} @{}4 {}", end, set.name, rule);
    if (!set.addresses.v6.empty()) text += Shell("    ip6 {} @{}6 {}", end, set.name, rule);
  }
}

void append_flows(Shell& text, const Kind& kind, const std::vector<Flow>& flows, const std::vector<AddressSet>& sets) {
  for (const Flow& flow : flows)
    if (std::ranges::find(flow.to, kind.role) != flow.to.end() && (kind.in_swarm || flow.from != Origin::swarm))
      append_flow(text, flow, sets);
}

/// Containers reach programs on their own machine, such as an exporter, but not ssh, the engine's API, or the ports of
/// the Swarm. The bridges of other networks are called br-ID, and so may be a machine's way to the outside.
void append_containers(Shell& text, const model::Cluster& cluster) {
  const Shell from = "    iifname { \"docker0\", \"docker_gwbridge\" }";
  const Shell accept = "accept comment \"containers, to their own machine\"\n";
  text += Shell("{} tcp dport != {{ $ssh_port, 2375-2377, 7946 }} {}", from, accept);
  text += Shell("{} udp dport != {{ 7946, {} }} {}", from,
                cluster.network.data_path_port.value_or(docker::kDefaultDataPathPort), accept);
}

/// Overlay packets have no signature: whoever forges a node's address could send into the overlays. Inside tunnels
/// nobody can, so a packet from such an address that comes in another way is forged. Before Linux 5.19 only the hook
/// prerouting may ask for the route back (nft_fib_validate in net/netfilter/nft_fib.c), so these rules have their own
/// chain.
void append_forgeries(Shell& text, const model::Cluster& cluster, const std::vector<AddressSet>& sets) {
  if (!cluster.network.wireguard_port) return;
  for (const AddressSet& set : sets) {
    if (set.origin != Origin::swarm) continue;
    text += "  # Addresses inside the tunnels, from outside.\n";
    text += "  chain forged {\n    type filter hook prerouting priority raw; policy accept\n";
    if (!set.addresses.v4.empty()) text += "    iif != lo ip saddr @swarm4 fib saddr . iif oif 0 drop\n";
    if (!set.addresses.v6.empty()) text += "    iif != lo ip6 saddr @swarm6 fib saddr . iif oif 0 drop\n";
    text += "  }\n";
  }
}

/// While the interface of the tunnels is down, the default route would take their packets, in plain text.
void append_leaks(Shell& text, const std::vector<AddressSet>& sets) {
  const OriginAddresses& inside = std::ranges::find(sets, Origin::in_tunnels, &AddressSet::origin)->addresses;
  if (inside.v4.empty() && inside.v6.empty()) return;
  text += "  # Packets for the tunnels leave in no other way.\n";
  text += "  chain leaked {\n    type filter hook postrouting priority filter; policy accept\n";
  text += "    oifname { \"lo\", \"swarmplan\" } accept\n";
  if (!inside.v4.empty()) text += "    ip daddr @in_tunnels4 drop\n";
  if (!inside.v6.empty()) text += "    ip6 daddr @in_tunnels6 drop\n";
  text += "  }\n";
}

void append_rules(Shell& script, const report::Report& report, const std::vector<Kind>& kinds) {
  const model::Cluster& cluster = report.facts.cluster;
  const std::vector<AddressSet> sets = address_sets(cluster);
  const std::vector<Flow> flows = flows_of(cluster, report.facts.stack);
  script += "\n# rules_of KIND: who may connect to such a machine.\nrules_of() {\n  case $1 in\n";
  for (const Kind& kind : kinds) {
    script += Shell("    {})\n      cat <<'END'\n", name_of(kind, cluster.control));
    append_flows(script, kind, flows, sets);
    append_containers(script, cluster);
    script += "END\n      ;;\n";
  }
  script += "    *) return 1 ;;\n  esac\n}\n";
  script += "\naddress_sets() {\n  cat <<'END'\n";
  for (const AddressSet& set : sets) {
    append_set(script, set.name, 4, set.addresses.v4);
    append_set(script, set.name, 6, set.addresses.v6);
  }
  append_forgeries(script, cluster, sets);
  append_leaks(script, sets);
  script += "END\n}\n";
}

void append_machines_of(Shell& script, const model::Cluster& cluster, const Kind& kind) {
  std::vector<std::string> machines;
  for (const model::Pool& pool : cluster.topology.pools) {
    if (pool.role != kind.role || pool.in_swarm != kind.in_swarm) continue;
    for (const model::NodeIndex node : model::nodes_of(pool))
      machines.push_back(cluster.topology.nodes[node].id + "=" + cluster.topology.nodes[node].address);
  }
  append_machine_lines(script, Shell("machines_are {}", name_of(kind, cluster.control)), machines);
}

}  // namespace

Shell emit_firewall_script(const report::Report& report) {
  const model::Cluster& cluster = report.facts.cluster;
  const std::vector<Kind> kinds = kinds_of(cluster.topology);
  Shell script = "#!/usr/bin/env bash\n# The firewall of " + shell_comment(cluster.name) + ".\n";
  script += embedded::firewall_sh::head;
  script += ssh_settings(cluster);
  script += "\nmachines_of_plan() {\n";
  for (const Kind& kind : kinds) append_machines_of(script, cluster, kind);
  script += "}\n";
  append_rules(script, report, kinds);
  return std::move(script) + kEndOfPlan + embedded::firewall_sh::usage + remote_functions("firewall.sh") +
         embedded::firewall_sh::main;
}

}  // namespace planner::scripts
