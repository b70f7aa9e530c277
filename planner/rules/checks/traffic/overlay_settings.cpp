// The settings of overlay networks.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>
#include <span>

#include "planner/analysis/outage/private_managers.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/plain_networks.hpp"

namespace planner::rules::encryption_switched_on {

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  for (const stackfile::StackObject& network : stack.networks)
    for (const model::Pair& option : network.driver_opts) {
      if (option.name != "encrypted" || (docker::docker_boolean(*option.value) != false && option.value != "0"))
        continue;
      findings.push_back(
          {.severity = text::Severity::warning,
           .message = {fmt::format("networks.{} says encrypted: \"{}\" and is encrypted", network.key, *option.value),
                       "the driver checks only that the option exists, not its value"},
           .where = option.value.where,
           .help = "remove the option"});
    }
  return findings;
}

}  // namespace planner::rules::encryption_switched_on

namespace planner::rules::host_network_combined {

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::set<std::string> host_keys;
  for (const stackfile::StackObject& network : stack.networks)
    if (network.external && (network.name.is_given() ? *network.name : network.key) == "host")
      host_keys.insert(network.key);
  const auto is_host = [&](const model::Attachment& each) { return host_keys.contains(*each.name); };
  std::vector<text::Finding> findings;
  for (const model::Service& service : stack.services)
    if (std::ranges::any_of(service.networks, is_host) && !std::ranges::all_of(service.networks, is_host))
      findings.push_back(
          {.message = text::service_that(service.name,
                                         "is on the network host and on another one, so Docker rejects its tasks"),
           .where = service.where,
           .place = service.name,
           .help = "keep only one of them; without the network host, publish its ports with mode: host"});
  return findings;
}

}  // namespace planner::rules::host_network_combined

namespace planner::rules::network_refused {
namespace {

struct Refused {
  std::string_view name, why, help;
};

constexpr std::array<Refused, 3> kDrivers{{
    {"bridge", "which does not connect nodes", "use driver: overlay, which is the default in a stack"},
    {"host", "of which each node has only one network", "external: true and name: host on it"},
    {"null", "of which each node has only one network", "leave the network out: a service is always on one"},
}};

constexpr std::array<Refused, 3> kExternals{{
    {"docker_gwbridge", "the network of each node by itself", "a network of the overlay driver"},
    {"ingress", "the network of the routing mesh, which carries published ports and no service",
     "leave it out: ports reach it by themselves"},
    {"none", "no network that Swarm knows", "leave it out: a service is always on a network"},
}};

const Refused* refused(const stackfile::StackObject& network) {
  const std::string_view external = network.name.is_given() ? *network.name : network.key;
  const std::span<const Refused> table = network.external ? std::span<const Refused>(kExternals) : kDrivers;
  const auto found = std::ranges::find(table, network.external ? external : *network.driver, &Refused::name);
  return found == table.end() ? nullptr : &*found;
}

/// The first service that uses it; null if there is none, since docker then does not create it.
const model::Service* user_of(const stackfile::StackFile& stack, const stackfile::StackObject& network) {
  const auto found = std::ranges::find_if(stack.services, [&](const model::Service& service) {
    if (service.networks.empty()) return network.key == "default";
    return std::ranges::any_of(service.networks,
                               [&](const model::Attachment& each) { return each.name == network.key; });
  });
  return found == stack.services.end() ? nullptr : &*found;
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  for (const stackfile::StackObject& network : stack.networks) {
    const Refused* why = refused(network);
    const model::Service* user = why == nullptr ? nullptr : user_of(stack, network);
    if (user == nullptr) continue;
    findings.push_back(
        unless_set((network.external ? network.name : network.driver).is_assumed() || network.assumed_own,
                   {.message = {fmt::format("networks.{} {} {}, {}", network.key,
                                            network.external ? "is" : "has the driver", why->name, why->why),
                                fmt::format("services.{}, which is on it, is refused", user->name)},
                    .where = network.where,
                    .help = std::string(why->help)}));
  }
  return findings;
}

}  // namespace planner::rules::network_refused

namespace planner::rules::overlay_unencrypted {
namespace {

/// Where no node has a private address, one that has only `public` uses that too.
std::vector<model::NodeIndex> public_nodes(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  outage::NodesByAddress nodes = outage::nodes_by_address(topology, facts.dump ? &*facts.dump : nullptr);
  if (nodes.with_private.empty() && !nodes.with_public.empty())
    for (const model::NodeIndex index : topology.nodes.indices())
      if (const model::Node& node = topology.nodes[index];
          node.address.empty() && !node.public_address.empty() && topology.pools[node.pool].in_swarm)
        nodes.with_public.push_back(index);
  return std::move(nodes.with_public);
}

std::string lines_for(const Facts& facts, const std::vector<std::string>& networks) {
  const std::string tunnels =
      "connect the nodes by WireGuard: write each node's present address as `public`, and give it an `address` in an "
      "unused private network";
  if (facts.cluster.compose.empty())
    return tunnels + ". Then add this line to the table [network]:\nwireguard_port = 51820";
  return fmt::format(
      "{}, with `wireguard_port = 51820` under [network]. Or write this under {} in your Compose or stack file; a "
      "network "
      "that runs already needs a new name too:\ndriver_opts: {{encrypted: \"\"}}",
      tunnels, text::enumerate(networks));
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  if (cluster.control != model::Control::centralized || cluster.network.wireguard_port) return {};
  const std::vector<model::NodeIndex> nodes = public_nodes(facts);
  const NetworkUsers users = nodes.size() < 2 ? NetworkUsers() : users_of_plain_networks(facts.stack);
  if (users.empty()) return {};

  text::Finding finding{.severity = text::Severity::info,
                        .message = {fmt::format("overlay traffic between {} with public addresses is not encrypted",
                                                text::counted(static_cast<int>(nodes.size()), "node")),
                                    "calls between services can be read on their way through the Internet"},
                        .where = cluster.topology.pools[cluster.topology.nodes[nodes.front()].pool].where};
  const std::set<model::NodeIndex> sorted(nodes.begin(), nodes.end());
  stackfile::EligibleNodes eligible(cluster.topology);
  std::vector<std::string> networks;
  const model::Service* first = &facts.stack.services[users.begin()->second.front()];
  for (const auto& [network, services] : users) {
    const std::vector<const model::Service*> exposed = exposed_among(facts, services, sorted, eligible);
    if (exposed.empty()) continue;
    if (networks.empty()) first = exposed.front();
    const std::string prefix = exposed.front()->stack + "_";
    networks.push_back(network.starts_with(prefix)
                           ? fmt::format("networks.{} of {}", network.substr(prefix.size()), exposed.front()->stack)
                           : "networks." + network);
    finding.severity = text::Severity::error;
    for (const model::Service* service : exposed)
      finding.settings.push_back({service->stack.empty() ? model::implied_stack(cluster) : service->stack,
                                  service->key(), "", text::HarmfulSetting::When::joined});
  }
  finding.has_lines = !facts.dump && !networks.empty();
  finding.help =
      finding.has_lines
          ? lines_for(facts, networks)
          : fmt::format("connect the nodes by {}, or give each network the option encrypted under driver_opts",
                        facts.dump ? "a VPN" : "WireGuard, with `wireguard_port` under [network]");
  if (cluster.has_given_stacks()) finding.services = {first->name};
  return {std::move(finding)};
}

}  // namespace planner::rules::overlay_unencrypted
