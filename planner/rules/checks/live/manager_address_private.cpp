// Reports a Swarm in which some nodes have private addresses and others public ones, and no tunnel is planned.
#include <fmt/format.h>

#include "planner/analysis/outage/private_managers.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::manager_address_private {
namespace {

/// "a and b have private addresses"
std::string nodes_with(const model::Topology& topology, const std::vector<model::NodeIndex>& nodes,
                       std::string_view kind) {
  std::vector<std::string> names;
  names.reserve(nodes.size());
  for (const model::NodeIndex node : nodes) names.push_back(topology.nodes[node].id);
  if (names.size() == 1) return fmt::format("{} has a {} address", names.front(), kind);
  return fmt::format("{} have {} addresses", text::enumerate(names), kind);
}

std::vector<text::Finding> check(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  if (facts.cluster.control != model::Control::centralized || facts.cluster.network.wireguard_port) return {};
  const outage::NodesByAddress nodes = outage::nodes_by_address(topology, facts.dump ? &*facts.dump : nullptr);
  if (nodes.with_private.empty() || nodes.with_public.empty()) return {};
  const model::Node& first = topology.nodes[nodes.with_private.front()];
  // Baselines know the finding by the first such manager of a dump.
  const std::optional<outage::PrivateManager> manager =
      facts.dump ? outage::private_manager(*facts.dump) : std::nullopt;
  return {{.severity = text::Severity::info,
           .message = {fmt::format("{}, but {}", nodes_with(topology, nodes.with_private, "private"),
                                   nodes_with(topology, nodes.with_public, "public")),
                       "unless the private network is routed to all nodes, overlay networks and published ports do not "
                       "reach every task, and a promotion can cost the Swarm its quorum"},
           .where = manager ? manager->node->where : topology.pools[first.pool].where,
           .place = manager ? live::name_of(*manager->node) : first.id,
           .help = fmt::format("let all nodes advertise addresses of one network, or connect them by {}. To change its "
                               "address, a node must leave the Swarm and join again with --advertise-addr",
                               facts.dump ? "a VPN" : "WireGuard, with `wireguard_port` under [network]")}};
}

}  // namespace

extern const RulePage page;  // manager_address_private.md

extern const Rule rule{
    .name = "manager-address-private",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::manager_address_private
