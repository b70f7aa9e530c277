// Reports overlay networks that run between public addresses without encryption.
#include <fmt/format.h>

#include <set>

#include "planner/analysis/outage/private_managers.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/plain_networks.hpp"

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

}  // namespace

extern const RulePage page;  // overlay_unencrypted.md

extern const Rule rule{
    .name = "overlay-unencrypted",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .stops_stack = true,
    .in_advice = true,
    .on_all_stacks = true,
    .wider = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::overlay_unencrypted
