// Reports overlay networks that run between public addresses without encryption.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/outage/private_managers.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::overlay_unencrypted {
namespace {

/// Maps each unencrypted network to the indices of its services.
using Users = std::map<std::string, std::vector<std::size_t>>;

Users users_of_plain_networks(const stackfile::Stack& stack) {
  std::set<std::string> maybe_safe{"host"};  // The input does not show the options of an external network.
  for (const yaml::YamlField& field : stack.definitions.networks)
    if (const stackfile::StackObject network = stackfile::read_object(field);
        network.external || network.driver.value_or("overlay") != "overlay" ||
        std::ranges::any_of(network.driver_opts, [](const auto& option) { return option.name == "encrypted"; }))
      maybe_safe.insert(field.key);
  Users users;
  for (std::size_t i = 0; i < stack.services.size(); ++i) {
    const model::Service& service = stack.services[i];
    if (service.placeholder || service.listed) continue;
    if (service.networks.empty()) users["default"].push_back(i);
    for (const model::Attachment& network : service.networks) users[*network.name].push_back(i);
  }
  std::erase_if(users, [&](const auto& network) { return maybe_safe.contains(network.first); });
  return users;
}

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

/// Returns the services of a network whose calls certainly may cross between two of the nodes.
std::vector<const model::Service*> exposed_among(const Facts& facts, const std::vector<std::size_t>& users,
                                                 const std::set<model::NodeIndex>& nodes,
                                                 stackfile::EligibleNodes& eligible) {
  const model::Topology& topology = facts.cluster.topology;
  std::vector<const model::Service*> exposed;
  std::set<model::NodeIndex> used;
  for (const std::size_t user : users) {
    const model::Service& service = facts.stack.services[user];
    const stackfile::Eligible& allowed = eligible.of(service);
    if (!allowed.undecided.empty() || service.replicas.value_or(1) == 0) continue;
    bool has_node = false;
    for (const stackfile::NodeRange& run : allowed.runs) {
      const model::Pool& pool = topology.pools[run.pool];
      if (pool.scaling || pool.availability != model::Availability::active) continue;
      for (auto node = nodes.lower_bound(run.first); node != nodes.end() && *node < run.first + run.count; ++node) {
        has_node = true;
        if (used.insert(*node); used.size() > 1) break;
      }
    }
    if (has_node) exposed.push_back(&service);
  }
  const auto calls_itself = [&](const model::Service& service) {
    return (service.is_global() || service.count() > 1) &&
           std::ranges::any_of(facts.cluster.quorums, [&](const model::DataQuorum& quorum) {
             return !quorum.separate && !quorum.suspected && std::ranges::count(quorum.services, service.name) > 0;
           });
  };
  if (used.size() < 2 || (exposed.size() == 1 && !calls_itself(*exposed.front()))) return {};
  return exposed;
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
  const Users users = nodes.size() < 2 ? Users() : users_of_plain_networks(facts.stack);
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
