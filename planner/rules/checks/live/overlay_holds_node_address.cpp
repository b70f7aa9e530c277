// Reports overlay networks of a running Swarm whose subnet holds the address of a node.
#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <span>

#include "planner/base/docker/address.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::overlay_holds_node_address {
namespace {

struct NodeAddress {
  docker::Subnet address;
  std::string name;
  text::SourceRange where;
};

/// Returns the IPv4 addresses in ascending order. If the nodes show none, the networks may list those of their peers.
std::vector<NodeAddress> addresses_of(const live::Swarm& dump) {
  std::vector<NodeAddress> all;
  for (const live::Node& node : dump.nodes)
    if (const std::optional<docker::Subnet> address = docker::parse_ipv4(node.address);
        address && !live::is_replaced(node))
      all.push_back({*address, live::name_of(node), node.where});
  std::set<std::string_view> seen;
  for (const live::Network& network : all.empty() ? std::span(dump.networks) : std::span<const live::Network>())
    for (const std::string& peer : network.peers)
      if (const std::optional<docker::Subnet> address = docker::parse_ipv4(peer); address && seen.insert(peer).second)
        all.push_back({*address, "the node at " + peer, network.where});
  std::ranges::stable_sort(all, {}, [](const NodeAddress& each) { return each.address.address; });
  return all;
}

std::span<const NodeAddress> inside(const std::vector<NodeAddress>& all, const std::optional<docker::Subnet>& subnet) {
  if (!subnet) return {};
  const auto first =
      std::ranges::lower_bound(all, subnet->address, {}, [](const NodeAddress& each) { return each.address.address; });
  return {first, std::partition_point(first, all.end(),
                                      [&](const NodeAddress& each) { return docker::inside(*subnet, each.address); })};
}

/// "the address of a", "the addresses of a and b"
std::string address_words(std::span<const NodeAddress> held) {
  std::vector<std::string> names;
  for (const NodeAddress& each : held) names.push_back(each.name);
  return fmt::format("the {} of {}", held.size() == 1 ? "address" : "addresses", text::enumerate(names));
}

text::Finding of_network(const live::Network& network, const std::string& subnet, std::span<const NodeAddress> held) {
  const std::string name = text::shell_word(network.name);
  const char* harm = network.ingress ? "clients in that subnet get no answer from a published port"
                                     : "its tasks cannot reach the hosts in that subnet";
  const char* first = network.ingress ? "remove the services that publish ports" : "remove its services";
  return {.severity = text::Severity::warning,
          .message = {fmt::format("the overlay network {} has the subnet {}, which holds {}", network.name, subnet,
                                  address_words(held)),
                      harm},
          .where = network.where,
          .help = fmt::format("{}, run docker network rm {} and docker network create --driver overlay{} --subnet "
                              "SUBNET {} with a subnet that no host uses, and deploy them again",
                              first, name, network.ingress ? " --ingress" : "", name),
          .bearing = {.kind = text::Bearing::Kind::condition,
                      .clause = network.ingress ? "no client of a published port has an address in {}"
                                                : "no task needs a host in {}, the subnet of its overlay network",
                      .things = {subnet}}};
}

/// Swarm cuts each new overlay network from its pool, and does not look at the addresses of the nodes.
std::vector<text::Finding> of_pools(const live::Swarm& dump, const std::vector<NodeAddress>& addresses) {
  for (const std::string& pool : dump.address_pools)
    if (const std::span<const NodeAddress> held = inside(addresses, docker::parse_cidr(pool)); !held.empty())
      return {
          {.severity = text::Severity::info,
           .message = {fmt::format("the address pool of this Swarm, {}, holds {}", pool, address_words(held)),
                       "a new overlay network may get their subnet, and its tasks then cannot reach those hosts"},
           .where = held.front().where,
           .help = "give each new overlay network a subnet that no host uses. Only a new Swarm can have another pool",
           .bearing = {text::Bearing::Kind::none}}};
  return {};
}

/// Without the networks, the subnet of ingress is a guess: the first one of the default pool.
std::vector<text::Finding> of_usual_ingress(const std::vector<NodeAddress>& addresses) {
  const std::span<const NodeAddress> held = inside(addresses, docker::parse_cidr("10.0.0.0/24"));
  if (held.empty()) return {};
  return {{.severity = text::Severity::info,
           .message = {fmt::format("10.0.0.0/24 is the usual subnet of the network ingress, and holds {}",
                                   address_words(held)),
                       "clients in that subnet may get no answer from a published port"},
           .where = held.front().where,
           .help = "check the subnet with docker network inspect ingress, or run swarmplan lint --live",
           .bearing = {text::Bearing::Kind::none}}};
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dump) return {};
  const live::Swarm& dump = *facts.dump;
  const std::vector<NodeAddress> addresses = addresses_of(dump);
  std::vector<text::Finding> findings;
  for (const live::Network& network : dump.networks)
    for (const std::string& subnet : network.subnets)
      if (const auto held = inside(addresses, docker::parse_cidr(subnet)); network.overlay && !held.empty())
        findings.push_back(of_network(network, subnet, held));
  if (!findings.empty()) return findings;
  return dump.address_pools.empty() && dump.networks.empty() ? of_usual_ingress(addresses) : of_pools(dump, addresses);
}

}  // namespace planner::rules::overlay_holds_node_address
