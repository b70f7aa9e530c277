#include "planner/input/stackfile/spread_labels.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "planner/base/docker/node_match.hpp"
#include "planner/base/model/node_labels.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"

namespace planner::stackfile {
namespace {

constexpr const char* kOfService = "-of-";

/// What decides where a service may run, and the label over which it spreads.
using Limits = std::tuple<std::vector<model::Role>, std::vector<std::string>, std::vector<std::string>, std::string>;

struct Labeller {
  model::Topology& topology;
  SwarmNodes nodes;
  std::vector<model::PoolIndex> pools = {};  // with nodes in the Swarm
  std::vector<std::string> own = {};         // by pool: its value of the label

  explicit Labeller(model::Topology& all) : topology(all), nodes(swarm_nodes(all)) {
    for (const model::PoolIndex pool : all.pools.indices())
      if (all.pools[pool].in_swarm && (all.pools[pool].count > 0 || all.pools[pool].scaling)) pools.push_back(pool);
  }
  bool has_closed_value(const std::vector<bool>& may) const;
  std::vector<std::string> nearest_open(const std::vector<bool>& may) const;
  bool label(const model::Service& service, const std::string& over, const std::string& key);
};

/// Some value has no node that the service may use, and at least two have one.
bool Labeller::has_closed_value(const std::vector<bool>& may) const {
  std::set<std::string_view> all, open;
  for (std::size_t i = 0; i < pools.size(); ++i) {
    all.insert(own[i]);
    if (may[i]) open.insert(own[i]);
  }
  return open.size() > 1 && open.size() < all.size();
}

/// For each pool the value of the first usable pool in the innermost place around it that has one.
std::vector<std::string> Labeller::nearest_open(const std::vector<bool>& may) const {
  std::map<model::PlaceIndex, const std::string*> first;
  const std::string* any = nullptr;
  for (std::size_t i = 0; i < pools.size(); ++i) {
    if (!may[i]) continue;
    if (any == nullptr) any = &own[i];
    for (std::optional<model::PlaceIndex> at = topology.pools[pools[i]].place; at; at = topology.places[*at].parent)
      if (!first.emplace(*at, &own[i]).second) break;
  }
  std::vector<std::string> values;
  for (const model::PoolIndex pool : pools) {
    const std::string* value = nullptr;
    for (std::optional<model::PlaceIndex> at = topology.pools[pool].place; at && value == nullptr;
         at = topology.places[*at].parent)
      if (const auto found = first.find(*at); found != first.end()) value = found->second;
    values.push_back(value == nullptr ? *any : *value);
  }
  return values;
}

bool is_taken(const model::Topology& topology, const std::string& key) {
  return std::ranges::any_of(topology.pools,
                             [&](const model::Pool& pool) { return !docker::label_of(pool.labels, key).empty(); });
}

/// Returns false if the service spreads evenly without it.
bool Labeller::label(const model::Service& service, const std::string& over, const std::string& key) {
  const std::vector<model::PoolIndex> eligible = eligible_pools(topology, service, nodes);
  if (eligible.size() < 2) return false;
  own.clear();
  std::vector<bool> may;
  for (const model::PoolIndex pool : pools) {
    own.emplace_back(docker::label_of(model::labels_of_pool(topology, pool, nodes.levels), over));
    may.push_back(std::ranges::binary_search(eligible, pool));
  }
  if (!has_closed_value(may) || is_taken(topology, key)) return false;
  const std::vector<std::string> values = nearest_open(may);
  for (std::size_t i = 0; i < pools.size(); ++i) {
    model::Labels& labels = topology.pools[pools[i]].labels;
    labels.emplace_back(key, values[i]);
    std::ranges::sort(labels);
  }
  return true;
}

}  // namespace

void add_spread_labels(model::Cluster& cluster) {
  if (cluster.control != model::Control::centralized || cluster.topology.as_labelled) return;
  std::optional<Labeller> labeller;
  std::map<Limits, std::string> known;  // the key, or empty where none is needed
  for (model::Service& service : cluster.services) {
    if (service.constraints.empty() || service.is_global() || service.per_zone || service.strict_zone ||
        service.spread_written || service.preferences.size() != 1)
      continue;
    if (!labeller) labeller.emplace(cluster.topology);
    const std::string level = service.spread().front();
    const bool on_workers = service.on.size() == 1 && service.on.front() == model::Role::worker;
    const std::string over = on_workers ? model::spread_label(labeller->nodes.levels, level) : level;
    const auto [found, fresh] =
        known.try_emplace({service.on, model::values_of(service.constraints), service.arch, over});
    if (const std::string key = level + kOfService + service.name;
        fresh && labeller->label(service, over, key))
      found->second = key;
    if (!found->second.empty()) service.preferences = {model::spread_over(found->second)};
  }
}

void remove_spread_labels(model::Cluster& cluster) {
  std::set<std::string> keys;
  for (model::Service& service : cluster.services) {
    if (service.spread_written || service.spread().size() != 1) continue;
    const std::string key = service.spread().front();
    if (const std::size_t end = key.find(kOfService); end != std::string::npos) {
      keys.insert(key);
      service.preferences = {model::spread_over(key.substr(0, end))};
    }
  }
  for (model::Pool& pool : cluster.topology.pools)
    std::erase_if(pool.labels, [&](const auto& label) { return keys.contains(label.first); });
}

std::vector<std::string> derived_spread_labels(const model::Topology& topology, const Stack& stack) {
  const std::vector<std::string> levels = model::level_labels(topology);
  const auto replaces_level = [&](const std::string& key) {
    return std::ranges::any_of(
        levels, [&](const std::string& level) { return level != key && model::spread_label(levels, level) == key; });
  };
  std::set<std::string> keys;
  for (const model::Service& part : stack.services)
    for (std::string& key : part.spread())
      if (replaces_level(key) || (!part.spread_written && key.find(kOfService) != std::string::npos))
        keys.insert(std::move(key));
  return {keys.begin(), keys.end()};
}

}  // namespace planner::stackfile
