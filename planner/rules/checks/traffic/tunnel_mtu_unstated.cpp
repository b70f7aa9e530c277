// Reports nodes whose addresses suggest a VPN with a small MTU, which the overlay networks do not allow for.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/address.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::tunnel_mtu_unstated {
namespace {

constexpr int kTailscaleMtu = 1280;  // https://tailscale.com/kb/1023/troubleshooting

/// Returns true if the Swarm has several nodes, and all have an address in the range that Tailscale uses.
bool all_in_shared_range(const model::Topology& topology) {
  const docker::Subnet range = docker::parse_cidr("100.64.0.0/10").value_or(docker::Subnet());
  int nodes = 0;
  for (const model::Node& node : topology.nodes) {
    if (!topology.pools[node.pool].in_swarm || node.address == "0.0.0.0") continue;
    const std::optional<docker::Subnet> address = docker::parse_ipv4(node.address);
    if (!address || !docker::inside(range, *address)) return false;
    ++nodes;
  }
  return nodes > 1;
}

bool states_mtu(const Facts& facts) {
  if (!facts.dump) return facts.stack.mtu.has_value() || facts.cluster.network.wireguard_port.has_value();
  const std::vector<live::Network>& networks = facts.dump->networks;
  return !networks.empty() &&
         std::ranges::all_of(networks, [](const live::Network& each) { return each.has_mtu || !each.overlay; });
}

std::vector<text::Finding> check(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  if (facts.cluster.control != model::Control::centralized || !all_in_shared_range(topology) || states_mtu(facts))
    return {};
  return {
      {.severity = text::Severity::info,
       .message = fmt::format("all nodes have addresses in 100.64.0.0/10, which suggests a VPN such as Tailscale with "
                              "an MTU of {}. Overlay networks assume 1500, so large answers may hang",
                              kTailscaleMtu),
       .where = topology.pools[topology.nodes.front().pool].where,
       .help = fmt::format("check the MTU of that interface with ip link. If it is {0}, {1}{0}", kTailscaleMtu,
                           facts.dump ? "create the overlay networks again, ingress too, with --opt "
                                        "com.docker.network.driver.mtu="
                                      : "write under [network]: mtu = ")}};
}

}  // namespace

extern const RulePage page;  // tunnel_mtu_unstated.md

extern const Rule rule{
    .name = "tunnel-mtu-unstated",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::tunnel_mtu_unstated
