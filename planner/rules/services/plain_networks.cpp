#include "planner/rules/services/plain_networks.hpp"

#include <algorithm>

#include "planner/input/stackfile/read_service.hpp"

namespace planner::rules {

NetworkUsers users_of_plain_networks(const stackfile::Stack& stack) {
  std::set<std::string> maybe_safe{"host"};  // The input does not show the options of an external network.
  for (const yaml::YamlField& field : stack.definitions.networks)
    if (const stackfile::StackObject network = stackfile::read_object(field);
        network.external || network.driver.value_or("overlay") != "overlay" ||
        std::ranges::any_of(network.driver_opts, [](const auto& option) { return option.name == "encrypted"; }))
      maybe_safe.insert(field.key);
  NetworkUsers users;
  for (std::size_t i = 0; i < stack.services.size(); ++i) {
    const model::Service& service = stack.services[i];
    if (service.placeholder || service.listed) continue;
    if (service.networks.empty()) users["default"].push_back(i);
    for (const model::Attachment& network : service.networks) users[*network.name].push_back(i);
  }
  std::erase_if(users, [&](const auto& network) { return maybe_safe.contains(network.first); });
  return users;
}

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

bool has_plain_traffic(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  if (facts.cluster.control != model::Control::centralized || facts.cluster.network.wireguard_port) return false;
  const NetworkUsers users = users_of_plain_networks(facts.stack);
  if (users.empty()) return false;
  std::set<model::NodeIndex> nodes;
  for (const model::NodeIndex node : topology.nodes.indices())
    if (const model::Pool& pool = topology.pools[topology.nodes[node].pool]; pool.in_swarm && !pool.down)
      nodes.insert(nodes.end(), node);
  stackfile::EligibleNodes eligible(topology);
  return std::ranges::any_of(
      users, [&](const auto& network) { return !exposed_among(facts, network.second, nodes, eligible).empty(); });
}

}  // namespace planner::rules
