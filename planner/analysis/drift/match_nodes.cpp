#include "planner/analysis/drift/match_nodes.hpp"

#include <algorithm>
#include <map>
#include <string_view>

#include "planner/base/docker/address.hpp"
#include "planner/input/live/live_cluster.hpp"

namespace planner::drift {
namespace {

constexpr std::string_view engine_labels = "engine.labels.";

/// `match` is a network of node addresses, or engine.labels.KEY=VALUE.
bool is_in_pool(const model::Pool& pool, const live::Node& node) {
  const std::string_view match = pool.match;
  if (match.starts_with(engine_labels)) {
    const std::string_view label = match.substr(engine_labels.size());
    const std::size_t equals = label.find('=');
    return std::ranges::any_of(node.engine_labels, [&](const auto& each) {
      return each.first == label.substr(0, equals) && each.second == label.substr(equals + 1);
    });
  }
  const std::optional<docker::Subnet> network = docker::parse_subnet(match);
  const std::optional<docker::Subnet> address = docker::parse_subnet(node.address);
  return network && address && docker::inside(*network, *address);
}

}  // namespace

std::vector<model::PoolIndex> scaling_pools_of(const model::Topology& planned, const live::Node& node) {
  std::vector<model::PoolIndex> pools;
  for (const model::PoolIndex pool : planned.pools.indices())
    if (!node.manager && planned.pools[pool].scaling && is_in_pool(planned.pools[pool], node)) pools.push_back(pool);
  return pools;
}

MatchedNodes match_nodes(const model::Topology& planned, const live::Swarm& dump) {
  MatchedNodes matched;
  matched.scaled.assign(planned.pools.size(), 0);
  const std::vector<std::string> names = live::node_names(dump);
  std::map<std::string_view, std::size_t> by_name;  // the node that is up goes first
  for (std::size_t i = 0; i < dump.nodes.size(); ++i) {
    matched.running.push_back({i, names[i], {}, {}});
    const auto [found, fresh] = by_name.emplace(live::name_of(dump.nodes[i]), i);
    if (!fresh && live::is_down(dump.nodes[found->second]) && !live::is_down(dump.nodes[i])) found->second = i;
  }
  for (std::size_t i = 0; i < names.size(); ++i) by_name.emplace(names[i], i);  // ids, which an imported spec may have
  for (const model::NodeIndex node : planned.nodes.indices()) {
    const model::PoolIndex pool = planned.nodes[node].pool;
    if (!planned.pools[pool].in_swarm) continue;
    const auto found = by_name.find(planned.nodes[node].id);
    if (found == by_name.end() || matched.running[found->second].node) {
      matched.absent.push_back(node);
      continue;
    }
    matched.running[found->second].pool = pool;
    matched.running[found->second].node = node;
  }
  for (RunningNode& running : matched.running) {
    if (running.pool) continue;
    const std::vector<model::PoolIndex> pools = scaling_pools_of(planned, dump.nodes[running.number]);
    if (pools.empty()) continue;
    running.pool = pools.front();
    ++matched.scaled[pools.front()];
  }
  return matched;
}

}  // namespace planner::drift
