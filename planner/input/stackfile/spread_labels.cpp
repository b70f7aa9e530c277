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

/// What decides where a service may run, the label over which it spreads, and its stack. Stacks share no label, because
/// a change of one must not change the file of another.
using Limits =
    std::tuple<std::vector<model::Role>, std::vector<std::string>, std::vector<std::string>, std::string, std::string>;

/// "web", or "shop.web" for a service of [stacks.shop]. No service has a dot in its name.
std::string name_in_label(const model::Cluster& cluster, const model::Service& service) {
  const bool of_cluster = service.stack.empty() || service.stack == cluster.name;
  return of_cluster ? service.key() : service.stack + "." + service.key();
}

/// Those of one label.
struct Values {
  IndexedVector<model::PoolIndex, std::string> of_pool;
  std::size_t different = 0;
};

struct Labeller {
  model::Topology& topology;
  SwarmNodes nodes;
  std::vector<model::PoolIndex> pools = {};  // with nodes in the Swarm
  std::map<std::string, Values> values = {};  // by the key of a label
  std::set<std::string> taken = {};           // Some pool has a value for each of these keys.

  explicit Labeller(model::Topology& all) : topology(all), nodes(swarm_nodes(all)) {
    for (const model::PoolIndex pool : all.pools.indices())
      if (all.pools[pool].in_swarm && (all.pools[pool].count > 0 || all.pools[pool].scaling)) pools.push_back(pool);
    for (const model::Pool& pool : all.pools)
      for (const auto& [key, value] : pool.labels)
        if (!value.empty()) taken.insert(key);
  }
  const Values& values_of(const std::string& key);
  std::vector<std::string> nearest_open(const Values& own, const std::vector<model::PoolIndex>& eligible) const;
  bool label(const model::Service& service, const std::string& over, const std::string& key);
};

const Values& Labeller::values_of(const std::string& key) {
  const auto [found, fresh] = values.try_emplace(key);
  Values& own = found->second;
  if (!fresh) return own;
  own.of_pool.resize(topology.pools.size());
  std::set<std::string_view> different;
  for (const model::PoolIndex pool : pools) {
    own.of_pool[pool] = docker::label_of(nodes.eligible->attributes(pool).labels, key);
    different.insert(own.of_pool[pool]);
  }
  own.different = different.size();
  return own;
}

/// Some value has no node that the service may use, and at least two have one.
bool has_closed_value(const Values& own, const std::vector<model::PoolIndex>& eligible) {
  std::set<std::string_view> open;
  for (const model::PoolIndex pool : eligible) open.insert(own.of_pool[pool]);
  return open.size() > 1 && open.size() < own.different;
}

/// For each pool the value of the first usable pool in the innermost place around it that has one.
std::vector<std::string> Labeller::nearest_open(const Values& own,
                                                const std::vector<model::PoolIndex>& eligible) const {
  std::map<model::PlaceIndex, const std::string*> first;
  for (const model::PoolIndex pool : eligible)
    for (std::optional<model::PlaceIndex> at = topology.pools[pool].place; at; at = topology.places[*at].parent)
      if (!first.emplace(*at, &own.of_pool[pool]).second) break;
  std::vector<std::string> nearest;
  for (const model::PoolIndex pool : pools) {
    const std::string* value = nullptr;
    for (std::optional<model::PlaceIndex> at = topology.pools[pool].place; at && value == nullptr;
         at = topology.places[*at].parent)
      if (const auto found = first.find(*at); found != first.end()) value = found->second;
    nearest.push_back(value == nullptr ? own.of_pool[eligible.front()] : *value);
  }
  return nearest;
}

/// Returns false if the service spreads evenly without it. The caller must sort the labels afterwards.
bool Labeller::label(const model::Service& service, const std::string& over, const std::string& key) {
  const std::vector<model::PoolIndex> eligible = eligible_pools(topology, service, nodes);
  if (eligible.size() < 2) return false;
  const Values& own = values_of(over);
  if (!has_closed_value(own, eligible) || !taken.insert(key).second) return false;
  const std::vector<std::string> nearest = nearest_open(own, eligible);
  for (std::size_t i = 0; i < pools.size(); ++i) topology.pools[pools[i]].labels.emplace_back(key, nearest[i]);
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
        known.try_emplace({service.on, model::values_of(service.constraints), service.arch, over, service.stack});
    if (const std::string key = level + kOfService + name_in_label(cluster, service);
        fresh && labeller->label(service, over, key))
      found->second = key;
    if (!found->second.empty()) service.preferences = {model::spread_over(found->second)};
  }
  if (labeller)
    for (const model::PoolIndex pool : labeller->pools) std::ranges::sort(cluster.topology.pools[pool].labels);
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
