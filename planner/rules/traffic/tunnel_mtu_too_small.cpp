// Tunnels whose packets are too small for IPv6.
#include <fmt/format.h>

#include "planner/docker/address.hpp"
#include "planner/docker/wireguard.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::tunnel_mtu_too_small {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([network]
wireguard_port = 51820
mtu = 1220
[fra]
a = { nodes = [{ hostname = "a1", role = "manager", address = "fd09::1", public = "192.0.2.1" }] }
b = { nodes = [{ hostname = "b1", role = "manager", address = "fd09::2", public = "192.0.2.2" }] }
c = { nodes = [{ hostname = "c1", role = "manager", address = "fd09::3", public = "192.0.2.3" }] }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([network]
wireguard_port = 51820
mtu = 1220
[fra]
a = { nodes = [{ hostname = "a1", role = "manager", address = "10.9.0.1", public = "192.0.2.1" }] }
b = { nodes = [{ hostname = "b1", role = "manager", address = "10.9.0.2", public = "192.0.2.2" }] }
c = { nodes = [{ hostname = "c1", role = "manager", address = "10.9.0.3", public = "192.0.2.3" }] }
)"}};

constexpr int kLeastOfIpv6 = 1280;

std::vector<text::Finding> check(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  if (!facts.cluster.network.wireguard_port || facts.stack.mtu.value_or(kLeastOfIpv6) >= kLeastOfIpv6) return {};
  for (const model::Node& node : topology.nodes)
    if (docker::is_ipv6(node.address))
      return {{.message = fmt::format("the tunnels carry packets of {} bytes, and IPv6 needs {}: Linux refuses {}, the "
                                      "address of {}, on such a tunnel",
                                      *facts.stack.mtu, kLeastOfIpv6, node.address, node.id),
               .where = topology.pools[node.pool].where,
               .place = node.id,
               .help = fmt::format("use IPv4 addresses inside the tunnels, or links with an mtu of at least {}",
                                   kLeastOfIpv6 + docker::kWireguardOverhead)}};
  return {};
}

}  // namespace

extern const Rule rule{
    .name = "tunnel-mtu-too-small",
    .severity = text::Severity::error,
    .summary = "IPv6 addresses on tunnels with an MTU below 1280",
    .why =
        "Every link of IPv6 must carry packets of 1280 bytes, and Linux switches IPv6 off on an interface with a "
        "smaller MTU. WireGuard takes 80 bytes of each packet, so the links below the tunnels need 1360.\n"
        "Source: https://www.rfc-editor.org/rfc/rfc8200#section-5",
    .fix = "Use IPv4 addresses inside the tunnels, or links with a larger MTU.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::tunnel_mtu_too_small
