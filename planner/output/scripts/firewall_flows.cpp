// The table of connections that a plan needs. Everything else is refused.
//
// Published ports: the routing mesh listens on every node of the Swarm, but clients need the load balancers only, so
// only these accept them from everywhere, and the other nodes from load balancers. Where a plan has no load balancers,
// or a managed one whose addresses nobody knows, every node accepts them. A port in mode `host` is open to everyone on
// the nodes where a task of the service may run. The data port of a known product is open only to the nodes of the
// Swarm, unless its address is 0.0.0.0.
#include "planner/output/scripts/firewall_flows.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>

#include "planner/analysis/geodns/dns_zone.hpp"
#include "planner/base/catalogue/data_ports.hpp"
#include "planner/base/docker/address.hpp"
#include "planner/base/docker/swarm_defaults.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"

namespace planner::scripts {
namespace {

using model::Role;

constexpr std::string_view kSwarmPorts =
    "https://docs.docker.com/engine/swarm/swarm-tutorial/#open-protocols-and-ports-between-the-hosts";
constexpr std::string_view kEncryptedOverlay =
    "https://docs.docker.com/engine/network/drivers/overlay/#encrypt-traffic-on-an-overlay-network";

const std::vector<Role> kAllRoles{Role::manager, Role::loadbalancer, Role::worker, Role::service};
const std::vector<Role> kAllButLoadBalancers{Role::manager, Role::worker, Role::service};

/// An address or network as nft reads it; nullopt for a name.
std::optional<docker::Subnet> subnet_of(const std::string& text) {
  return text.empty() ? std::nullopt : docker::parse_subnet(text);
}

std::string nft_address(const docker::Subnet& subnet) {
  const std::string text = docker::address_text(subnet);
  return subnet.bits == (subnet.v4 ? 32 : 128) ? text : fmt::format("{}/{}", text, subnet.bits);
}

bool has_load_balancers(const model::Topology& topology, const model::Place& place) {
  for (const model::PoolIndex pool : model::pools_of(place))
    if (topology.pools[pool].role == Role::loadbalancer && topology.pools[pool].count > 0) return true;
  return false;
}

bool clients_use_load_balancers(const model::Topology& topology) {
  const bool any = std::ranges::any_of(
      topology.pools, [](const model::Pool& pool) { return pool.role == Role::loadbalancer && pool.count > 0; });
  return any && std::ranges::none_of(topology.places, [&](const model::Place& place) {
           return !place.endpoint.empty() && !has_load_balancers(topology, place);
         });
}

/// Published ports by protocol and by the roles that listen.
using Published = std::map<std::pair<std::string_view, std::vector<Role>>, std::vector<int>>;

std::vector<Role> roles_of_tasks(const model::Topology& topology, const model::Service& service,
                                 const stackfile::SwarmNodes& nodes) {
  std::vector<Role> roles;
  for (const model::PoolIndex pool : stackfile::eligible_pools(topology, service, nodes))
    roles.push_back(topology.pools[pool].role);
  std::ranges::sort(roles);
  roles.erase(std::unique(roles.begin(), roles.end()), roles.end());
  return roles;
}

void add_published(std::vector<Flow>& flows, const Published& published, Origin from, std::string_view why) {
  for (const auto& [key, ports] : published) {
    Flow flow{from, key.second, key.first, ports, why, ""};
    std::ranges::sort(flow.ports);
    flow.ports.erase(std::unique(flow.ports.begin(), flow.ports.end()), flow.ports.end());
    flows.push_back(std::move(flow));
  }
}

void add_services(std::vector<Flow>& flows, const model::Cluster& cluster, const stackfile::Stack& stack) {
  const bool swarm = cluster.control == model::Control::centralized;
  const bool balanced = clients_use_load_balancers(cluster.topology);
  const stackfile::SwarmNodes nodes = stackfile::swarm_nodes(cluster.topology);
  Published clients, forwarded, on_tasks, inside;
  for (const model::Service& each : stack.services)
    for (const model::PortMapping& port : each.ports) {
      if (!port.is_fixed()) continue;
      if (catalogue::is_private_port(each, port)) {
        if (swarm) inside[{*port.protocol, kAllRoles}].push_back(*port.published);
        continue;
      }
      if (swarm && port.mode == "host") {
        const model::Service& declared = stackfile::declared_service(cluster, each);
        on_tasks[{*port.protocol, roles_of_tasks(cluster.topology, declared, nodes)}].push_back(*port.published);
        if (declared.edge) forwarded[{*port.protocol, {Role::service}}].push_back(*port.published);
        continue;
      }
      clients[{*port.protocol, balanced ? std::vector{Role::loadbalancer} : kAllRoles}].push_back(*port.published);
      if (balanced) forwarded[{*port.protocol, kAllButLoadBalancers}].push_back(*port.published);
    }
  add_published(flows, clients, Origin::anyone, "published ports, for clients");
  add_published(flows, forwarded, Origin::loadbalancers, "published ports: forwarded requests and health checks");
  add_published(flows, on_tasks, Origin::anyone, "ports in mode host, where a task may run");
  add_published(flows, inside, Origin::swarm, "data ports, for the nodes");
}

/// Answers that are too long for one packet come by TCP.
void add_name_servers(std::vector<Flow>& flows, const model::Cluster& cluster) {
  std::vector<Role> roles;
  for (const model::NodeIndex node : geodns::own_servers(cluster))
    roles.push_back(cluster.topology.pools[cluster.topology.nodes[node].pool].role);
  std::ranges::sort(roles);
  roles.erase(std::unique(roles.begin(), roles.end()), roles.end());
  for (const std::string_view protocol : {"udp", "tcp"})
    if (!roles.empty())
      flows.push_back({Origin::anyone, roles, protocol, {53}, "DNS", "https://www.rfc-editor.org/rfc/rfc7766", true});
}

/// DNS servers and providers check from addresses that the plan does not know.
void add_health_check(std::vector<Flow>& flows, const model::Cluster& cluster) {
  if (!cluster.dns) return;
  const int port = geodns::port_check(cluster).port;
  const bool open = std::ranges::any_of(flows, [&](const Flow& flow) {
    return flow.from == Origin::anyone && flow.protocol == "tcp" && !flow.to_name_servers &&
           std::ranges::count(flow.to, Role::loadbalancer) > 0 && std::ranges::count(flow.ports, port) > 0;
  });
  if (!open) flows.push_back({Origin::anyone, {Role::loadbalancer}, "tcp", {port}, "health checks of DNS", ""});
}

/// Both addresses of a node. Inside tunnels it sends from `address` only.
void add_addresses(std::vector<std::string>& texts, const model::Node& node, bool tunnelled) {
  texts.push_back(node.address);
  if (!tunnelled) texts.insert(texts.end(), {node.public_address, node.second_public});
}

bool knows_tunnel_ends(const model::Topology& topology) {
  return std::ranges::all_of(topology.nodes,
                             [](const model::Node& node) { return subnet_of(node.public_address).has_value(); }) &&
         std::ranges::none_of(topology.pools, [](const model::Pool& pool) { return pool.scaling.has_value(); });
}

}  // namespace

std::vector<Flow> flows_of(const model::Cluster& cluster, const stackfile::Stack& stack) {
  const model::Network& network = cluster.network;
  const int data_path = network.data_path_port.value_or(docker::kDefaultDataPathPort);
  std::vector<Flow> flows{
      {network.ssh_from.empty() ? Origin::anyone : Origin::operators, kAllRoles, "tcp", {22}, "ssh", ""},
      // Any node may be promoted, and becomes a manager only when the leader reaches this port there.
      {Origin::swarm, kAllRoles, "tcp", {2377}, "joins, orders to nodes, and the Raft log", kSwarmPorts},
      {Origin::swarm, kAllRoles, "tcp", {7946}, "gossip about networks", kSwarmPorts},
      {Origin::swarm, kAllRoles, "udp", {7946}, "gossip about networks", kSwarmPorts},
      {Origin::swarm, kAllRoles, "udp", {data_path}, "overlay networks", kSwarmPorts},
      {Origin::swarm, kAllRoles, "esp", {}, "encrypted overlay networks", kEncryptedOverlay},
  };
  // A peer without a known address is behind NAT. WireGuard does not answer packets that lack a peer's key.
  if (network.wireguard_port)
    flows.push_back({knows_tunnel_ends(cluster.topology) ? Origin::tunnel_ends : Origin::anyone,
                     kAllRoles,
                     "udp",
                     {*network.wireguard_port},
                     "WireGuard",
                     "https://www.wireguard.com/protocol/"});
  add_services(flows, cluster, stack);
  add_name_servers(flows, cluster);
  add_health_check(flows, cluster);
  return flows;
}

OriginAddresses addresses_of(const model::Cluster& cluster, Origin origin) {
  const model::Topology& topology = cluster.topology;
  std::vector<std::string> texts;
  if (origin == Origin::operators) texts = cluster.network.ssh_from;
  if (origin == Origin::in_tunnels && cluster.network.wireguard_port)
    for (const model::Node& node : topology.nodes) texts.push_back(node.address);
  if (origin == Origin::name_servers)
    for (const model::NodeIndex node : geodns::own_servers(cluster)) add_addresses(texts, topology.nodes[node], false);
  for (const model::Pool& pool : topology.pools) {
    const bool belongs = origin == Origin::swarm           ? pool.in_swarm
                         : origin == Origin::loadbalancers ? pool.role == Role::loadbalancer
                                                           : origin == Origin::tunnel_ends;
    if (!belongs) continue;
    if (pool.scaling) texts.push_back(pool.match);
    for (const model::NodeIndex index : model::nodes_of(pool)) {
      const model::Node& node = topology.nodes[index];
      if (origin == Origin::tunnel_ends)
        texts.push_back(node.public_address);
      else
        add_addresses(texts, node, origin == Origin::swarm && cluster.network.wireguard_port);
    }
  }
  OriginAddresses addresses;
  for (const std::string& text : texts)
    if (const std::optional<docker::Subnet> subnet = subnet_of(text))
      (subnet->v4 ? addresses.v4 : addresses.v6).push_back(nft_address(*subnet));
  return addresses;
}

std::string unknown_addresses(const model::Cluster& cluster) {
  const model::Topology& topology = cluster.topology;
  const auto is_silent = [](const model::Node& node) { return !subnet_of(node.address); };
  const auto first = std::ranges::find_if(topology.nodes, is_silent);
  if (first != topology.nodes.end())
    return fmt::format("{} of {} have no `address`, {} among them, and a firewall would refuse what they send",
                       std::ranges::count_if(topology.nodes, is_silent),
                       text::counted(static_cast<int>(topology.nodes.size()), "node"), first->id);
  for (const model::Pool& pool : topology.pools)
    if (pool.scaling && !docker::parse_cidr(pool.match))
      return fmt::format(
          "the {} pool of {} scales, and its `match` is not a network, so a firewall would refuse what its nodes send",
          model::name_of(pool.role), topology.places[pool.place].id);
  return topology.nodes.empty() ? "the plan has no node with an address" : "";
}

}  // namespace planner::scripts
