// Settings for `docker swarm init`: an address pool that contains no node.
#include <fmt/format.h>

#include "planner/base/docker/address.hpp"
#include "planner/base/docker/address_pools.hpp"
#include "planner/input/layout/resolve.hpp"

namespace planner::layout {
namespace {

/// The first node with an address in the network.
const model::Node* node_inside(const model::Topology& topology, const docker::Subnet& cidr) {
  for (const model::Node& node : topology.nodes) {
    if (!topology.pools[node.pool].in_swarm) continue;
    const std::optional<docker::Subnet> address = docker::parse_ipv4(node.address);
    if (address && docker::inside(cidr, *address)) return &node;
  }
  return nullptr;
}

void choose(Resolver& resolver) {
  model::Network& network = resolver.cluster.network;
  for (std::string_view candidate : docker::kAddressPools) {
    if (node_inside(resolver.cluster.topology, *docker::parse_cidr(candidate))) continue;
    network.address_pools.emplace_back(candidate);
    network.address_pool_is_swarms_default = candidate == docker::kAddressPools[0];
    return;
  }
  network.address_pool_is_swarms_default = false;
}

void check_written(Resolver& resolver, const Texts& pools) {
  Decoder& decoder = resolver.decoder;
  for (std::size_t i = 0; i < pools.size(); ++i) {
    const docker::Subnet cidr = *docker::parse_cidr(pools[i].value);
    if (const model::Node* node = node_inside(resolver.cluster.topology, cidr))
      decoder.error("invalid-value", pools[i].where,
                    fmt::format("network.address_pool: {} contains {}, the address of {}: an overlay cut from it would "
                                "hide that node",
                                pools[i].value, node->address, node->id));
    for (std::size_t j = 0; j < i; ++j)
      if (docker::overlap(cidr, *docker::parse_cidr(pools[j].value)))
        decoder.error("invalid-value", pools[i].where,
                      fmt::format("network.address_pool: {} and {} overlap", pools[j].value, pools[i].value));
    const auto& network = *resolver.spec.network;
    if (network.mask && network.mask->value < cidr.bits)
      decoder.error("out-of-range", network.mask->where,
                    fmt::format("network.mask: /{} networks do not fit into {}", network.mask->value, pools[i].value));
  }
}

}  // namespace

void resolve_network(Resolver& resolver) {
  model::Network& network = resolver.cluster.network;
  const auto& spec = resolver.spec.network;
  if (spec && spec->mask) network.mask = static_cast<int>(spec->mask->value);
  if (spec && spec->data_path_port) network.data_path_port = static_cast<int>(spec->data_path_port->value);
  if (spec && spec->mtu) network.mtu = static_cast<int>(spec->mtu->value);
  if (spec && spec->wireguard_port) network.wireguard_port = static_cast<int>(spec->wireguard_port->value);
  if (spec) {
    network.own_balancer = spec->own_balancer && spec->own_balancer->value;
    network.ssh_from = values_of(spec->ssh_from);
    for (const Located<std::int64_t>& port : spec->proxy_protocol)
      network.proxy_protocol.emplace(static_cast<int>(port.value), port.where);
  }
  resolve_login(resolver);
  if (spec && spec->dispatcher_heartbeat)
    network.dispatcher_heartbeat =
        model::StatedTime{spec->dispatcher_heartbeat->value, spec->dispatcher_heartbeat->where};
  if (spec && spec->heartbeat_rtts) network.heartbeat_rtts = spec->heartbeat_rtts->value;
  if (!spec || spec->address_pool.empty()) return choose(resolver);
  check_written(resolver, spec->address_pool);
  network.address_pool_written = true;
  network.address_pool_is_swarms_default = false;
  for (const Located<std::string>& pool : spec->address_pool) network.address_pools.push_back(pool.value);
}

}  // namespace planner::layout
