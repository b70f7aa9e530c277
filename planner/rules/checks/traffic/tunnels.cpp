// The WireGuard tunnels between regions.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string_view>

#include "planner/analysis/links/tunnel_ways.hpp"
#include "planner/base/docker/address.hpp"
#include "planner/base/docker/swarm_defaults.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

// Reports nodes that have only a public address although the spec plans tunnels, so that their traffic bypasses them.
namespace planner::rules::tunnel_address_public {
namespace {

bool has_only_public_address(const model::Node& node) {
  const std::optional<docker::Subnet> address = docker::parse_subnet(node.address);
  return address && !docker::is_private(*address) && node.public_address.empty();
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  if (!facts.cluster.network.wireguard_port) return {};
  std::vector<const model::Node*> nodes;
  std::vector<std::string> names;
  for (const model::Node& node : topology.nodes) {
    if (!has_only_public_address(node)) continue;
    nodes.push_back(&node);
    names.push_back(node.id);
  }
  if (nodes.size() < 2) return {};

  std::vector<text::HarmfulSetting> settings;
  for (const model::StackSource& stack : facts.cluster.stacks)
    settings.push_back({stack.name, "", "", text::HarmfulSetting::When::joined});
  const model::Node& first = *nodes.front();
  return {{.message = {fmt::format("{} have a public `address` and no `public`, so no tunnel joins them",
                                   text::folded(names, 4)),
                       "their traffic crosses the Internet in plain text"},
           .where = topology.pools[first.pool].where,
           .place = first.id,
           .help = fmt::format("move each address to `public`, and take `address` from a private network that nothing "
                               "else uses, as in address = \"10.99.0.1\", public = \"{}\"",
                               first.address),
           .settings = std::move(settings)}};
}

}  // namespace planner::rules::tunnel_address_public

// Nodes that share an address, so that WireGuard reaches only one of them.
namespace planner::rules::tunnel_address_taken {
namespace {

/// Who has an address, by address.
using Owners = std::map<std::string_view, const model::Node*>;

struct Clashes {
  const model::Topology& topology;
  std::vector<text::Finding> findings = {};

  void add(const model::Node& node, std::string message, std::string help) {
    findings.push_back({.message = std::move(message),
                        .where = topology.pools[node.pool].where,
                        .place = node.id,
                        .help = std::move(help)});
  }
  /// Reports the node if another one has the address.
  void take(Owners& owners, const model::Node& node, std::string_view address, std::string_view what,
            std::string_view consequence) {
    if (address.empty()) return;
    const auto [first, fresh] = owners.emplace(address, &node);
    if (!fresh)
      add(node, fmt::format("{} is the {} of {} and of {}: {}", address, what, first->second->id, node.id, consequence),
          fmt::format("give {} its own address", node.id));
  }
};

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  if (!facts.cluster.network.wireguard_port) return {};
  Clashes clashes{topology};
  Owners inside, outside;
  for (const model::Node& node : topology.nodes) {
    clashes.take(inside, node, node.address, "address", "the tunnels send its packets to only one of them");
    clashes.take(outside, node, node.public_address, "public address",
                 "both listen for tunnels on the same port, and one gets none");
  }
  for (const model::Node& node : topology.nodes)
    if (const auto found = outside.find(node.address); found != outside.end())
      clashes.add(
          node,
          fmt::format("{} is the address of {} inside the tunnels and the public address of {}: the tunnel would "
                      "have to carry its own packets",
                      node.address, node.id, found->second->id),
          "use an `address` from a private network that nothing else uses, such as 10.99.0.0/16");
  return clashes.findings;
}

}  // namespace planner::rules::tunnel_address_taken

namespace planner::rules::tunnel_mtu_too_small {
namespace {

constexpr int kLeastOfIpv6 = 1280;

}  // namespace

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

}  // namespace planner::rules::tunnel_mtu_too_small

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

}  // namespace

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

}  // namespace planner::rules::tunnel_mtu_unstated

namespace planner::rules::tunnel_relayed {
namespace {

constexpr std::size_t kPairsNamed = 3;

/// Pairs of regions of the Swarm, "ams and par", whose packets pass a third one.
std::vector<std::string> relayed_pairs(const model::Topology& topology, const links::TunnelWays& ways) {
  std::vector<std::string> pairs;
  const auto region = [&](int index) -> const model::Place& { return topology.places[ways.regions[at(index)]]; };
  for (const links::TunnelWay& way : ways.ways)
    for (const int to : way.to)
      if (to != way.through && way.from < to && !region(way.from).edge && !region(to).edge)
        pairs.push_back(fmt::format("{} and {}", region(way.from).id, region(to).id));
  return pairs;
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  if (cluster.links.empty() || !links::has_tunnels(cluster)) return {};
  const std::vector<std::string> pairs = relayed_pairs(cluster.topology, links::tunnel_ways(cluster));
  if (pairs.empty()) return {};
  return {
      {.severity = text::Severity::warning,
       .message = {fmt::format("the only tunnel between {} passes a third region, where one node forwards the packets",
                               text::folded(pairs, kPairsNamed)),
                   "if this node or a link on the way fails, the regions do not reach each other"},
       .where = cluster.links.front().where,
       .help = "link every two regions of the Swarm: between = [\"…\", \"…\", \"…\"]"}};
}

}  // namespace planner::rules::tunnel_relayed

namespace planner::rules::tunnel_without_address {
namespace {

constexpr std::size_t kNamedAtMost = 4;
constexpr std::string_view kInPlainText[] = {"tunnel-address-public"};

struct Nodes {
  std::vector<std::string> ids = {};
  text::SourceRange where = {};  // of the first

  void add(const model::Node& node, const model::Pool& pool) {
    if (ids.empty()) where = pool.where;
    ids.push_back(node.id);
  }
};

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  if (!facts.cluster.network.wireguard_port) return {};
  Nodes without_address, hidden, ipv4, ipv6;
  for (const model::Node& node : topology.nodes) {
    if (node.address.empty()) without_address.add(node, topology.pools[node.pool]);
    if (node.public_address.empty()) hidden.add(node, topology.pools[node.pool]);
    if (const auto end = docker::parse_subnet(node.public_address))
      (end->v4 ? ipv4 : ipv6).add(node, topology.pools[node.pool]);
  }
  std::vector<text::Finding> findings;
  if (!without_address.ids.empty())
    findings.push_back(
        {.message = {fmt::format("{} {} no address inside the tunnels", text::folded(without_address.ids, kNamedAtMost),
                                 without_address.ids.size() == 1 ? "has" : "have"),
                     fmt::format("wireguard.sh leaves {} out, and no other node reaches {}",
                                 without_address.ids.size() == 1 ? "it" : "them",
                                 without_address.ids.size() == 1 ? "it" : "them")},
         .where = without_address.where,
         .place = without_address.ids.front(),
         .help = "give each an `address` of a private network that nothing else uses, such as 10.99.0.0/16"});
  if (hidden.ids.size() > 1)
    findings.push_back({.message = {fmt::format("{} have no public address", text::folded(hidden.ids, kNamedAtMost)),
                                    "a tunnel starts from one end, so none joins them to each other"},
                        .where = hidden.where,
                        .place = hidden.ids.front(),
                        .help = "give all of them but one a `public` address at which the others reach them",
                        .same_as = kInPlainText});
  if (!ipv4.ids.empty() && !ipv6.ids.empty())
    findings.push_back(
        {.message = {fmt::format("the tunnels of {} end at IPv6 addresses, those of {} at IPv4 addresses",
                                 text::folded(ipv6.ids, kNamedAtMost), text::folded(ipv4.ids, kNamedAtMost)),
                     "none joins the two"},
         .where = ipv6.where,
         .place = ipv6.ids.front(),
         .help = "give all nodes a `public` address of the same family; a node with both lists that one first"});
  return findings;
}

}  // namespace planner::rules::tunnel_without_address
