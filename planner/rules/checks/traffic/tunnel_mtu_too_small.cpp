// Tunnels whose packets are too small for IPv6.
#include <fmt/format.h>

#include "planner/base/docker/address.hpp"
#include "planner/base/docker/swarm_defaults.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::tunnel_mtu_too_small {
namespace {

constexpr int kLeastOfIpv6 = 1280;

std::vector<text::Finding> check(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  if (!facts.cluster.network.wireguard_port || facts.stack.mtu.value_or(kLeastOfIpv6) >= kLeastOfIpv6) return {};
  for (const model::Node& node : topology.nodes)
    if (docker::is_ipv6(node.address))
      return {{.message = {fmt::format("the tunnels carry packets of {} bytes, and IPv6 needs {}", *facts.stack.mtu,
                                       kLeastOfIpv6),
                           fmt::format("Linux refuses {}, the address of {}, on such a tunnel", node.address, node.id)},
               .where = topology.pools[node.pool].where,
               .place = node.id,
               .help = fmt::format("use IPv4 addresses inside the tunnels, or links with an mtu of at least {}",
                                   kLeastOfIpv6 + docker::kWireguardOverhead)}};
  return {};
}

}  // namespace

extern const RulePage page;  // tunnel_mtu_too_small.md

extern const Rule rule{
    .name = "tunnel-mtu-too-small",
    .severity = text::Severity::error,
    .harm = model::Harm::reach,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::tunnel_mtu_too_small
