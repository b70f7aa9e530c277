// Reports overlay networks that run between public addresses without encryption.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/analysis/outage/private_managers.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::overlay_unencrypted {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  if (facts.cluster.control != model::Control::centralized || facts.cluster.network.wireguard_port) return {};
  const auto nodes = outage::nodes_by_address(topology, facts.dump ? &*facts.dump : nullptr).with_public;
  if (nodes.size() < 2) return {};

  std::set<std::string> maybe_safe{"host"};  // The input does not show the options of an external network.
  for (const yaml::YamlField& field : facts.stack.definitions.networks)
    if (const stackfile::StackObject network = stackfile::read_object(field);
        network.external ||
        std::ranges::any_of(network.driver_opts, [](const auto& option) { return option.name == "encrypted"; }))
      maybe_safe.insert(field.key);
  const auto is_plain = [&](const model::Attachment& network) { return !maybe_safe.contains(*network.name); };
  const auto exposed = std::ranges::find_if(facts.stack.services, [&](const model::Service& service) {
    if (service.placeholder || service.listed) return false;
    return service.networks.empty() ? is_plain({"default"}) : std::ranges::any_of(service.networks, is_plain);
  });
  if (exposed == facts.stack.services.end()) return {};

  return {{.severity = text::Severity::info,
           .message = {fmt::format("overlay traffic between {} with public addresses is not encrypted",
                                   text::counted(static_cast<int>(nodes.size()), "node")),
                       "calls between services can be read on their way through the Internet"},
           .where = topology.pools[topology.nodes[nodes.front()].pool].where,
           .help = fmt::format("connect the nodes by {}, or give each network the option encrypted under driver_opts",
                               facts.dump ? "a VPN" : "WireGuard, with `wireguard_port` under [network]"),
           .services = facts.cluster.has_given_stacks() ? std::vector{exposed->name} : std::vector<std::string>(),
           .guessed = true}};
}

}  // namespace

extern const RulePage page;  // overlay_unencrypted.md

extern const Rule rule{
    .name = "overlay-unencrypted",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .in_advice = true,
    .on_all_stacks = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::overlay_unencrypted
