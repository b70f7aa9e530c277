#include "planner/base/model/node_labels.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <set>

namespace planner::model {
namespace {

constexpr std::array<Level, 4> kLabelled = {Level::group, Level::region, Level::zone, Level::rack};
constexpr std::string_view kWorkers = "worker-";

const std::string& id_at(const Topology& topology, PlaceIndex place, std::string_view level) {
  const std::string* nearest = &topology.places[place].id;
  for (std::optional<PlaceIndex> at = place; at;) {
    const Place& here = topology.places[*at];
    if (name_of(here.level) == level) return here.id;
    if (level == "group") nearest = &here.id;
    at = here.parent;
  }
  return *nearest;
}

bool is_populated(const Pool& pool) { return pool.in_swarm && (pool.count > 0 || pool.scaling); }

bool takes_workers_tasks(const Pool& pool) {
  return is_populated(pool) && pool.role == Role::worker && pool.availability == Availability::active;
}

/// Where the nearest workers are that take tasks: in the place itself, else in the innermost one around it that has
/// some. None where the Swarm has none.
std::optional<PlaceIndex> nearest_workers(const Topology& topology, PlaceIndex place) {
  const auto first_of = [&](IndexRange<PoolIndex> pools) -> std::optional<PlaceIndex> {
    for (const PoolIndex pool : pools)
      if (takes_workers_tasks(topology.pools[pool])) return topology.pools[pool].place;
    return std::nullopt;
  };
  for (std::optional<PlaceIndex> at = place; at; at = topology.places[*at].parent)
    if (const std::optional<PlaceIndex> found = first_of(pools_of(topology.places[*at]))) return found;
  return first_of(topology.pools.indices());
}

/// Some nodes have a value that no worker has, and the workers have two at least.
bool has_idle_value(const Topology& topology, std::string_view level) {
  std::set<std::string_view> all, workers;
  for (const Pool& pool : topology.pools) {
    if (!is_populated(pool)) continue;
    const std::string_view id = id_at(topology, pool.place, level);
    all.insert(id);
    if (takes_workers_tasks(pool)) workers.insert(id);
  }
  return workers.size() > 1 && workers.size() < all.size();
}

/// A label of that name is the user's.
bool is_taken(const Topology& topology, const std::string& key) {
  return std::ranges::any_of(topology.pools, [&](const Pool& pool) {
    return std::ranges::any_of(pool.labels, [&](const auto& label) { return label.first == key; });
  });
}

}  // namespace

std::vector<std::string> level_labels(const Topology& topology) {
  if (topology.as_labelled) return {};
  std::array<bool, kLabelled.size()> used{};
  for (const Pool& pool : topology.pools) {
    if (!is_populated(pool)) continue;
    for (std::optional<PlaceIndex> at = pool.place; at; at = topology.places[*at].parent)
      used[static_cast<std::size_t>(topology.places[*at].level)] = true;
  }
  std::vector<std::string> levels, of_workers;
  for (const Level level : kLabelled) {
    if (!used[static_cast<std::size_t>(level)]) continue;
    levels.emplace_back(name_of(level));
    std::string key = std::string(kWorkers) + levels.back();
    if (has_idle_value(topology, levels.back()) && !is_taken(topology, key)) of_workers.push_back(std::move(key));
  }
  levels.insert(levels.end(), of_workers.begin(), of_workers.end());
  return levels;
}

std::string spread_label(const std::vector<std::string>& levels, const std::string& level) {
  std::string of_workers = std::string(kWorkers) + level;
  return std::ranges::find(levels, of_workers) == levels.end() ? level : of_workers;
}

Labels labels_of_pool(const Topology& topology, PoolIndex index, const std::vector<std::string>& levels) {
  const Pool& pool = topology.pools[index];
  if (!pool.in_swarm) return {};
  if (topology.as_labelled) return pool.labels;
  Labels labels;
  labels.reserve(levels.size() + 1);
  std::optional<PlaceIndex> workers;
  for (const std::string& level : levels) {
    if (!level.starts_with(kWorkers)) {
      labels.emplace_back(level, id_at(topology, pool.place, level));
      continue;
    }
    if (!workers) workers = nearest_workers(topology, pool.place);
    labels.emplace_back(level, id_at(topology, workers.value_or(pool.place), level.substr(kWorkers.size())));
  }
  labels.emplace_back("role", name_of(pool.role));
  std::sort(labels.begin(), labels.end());
  Labels all;
  all.reserve(labels.size() + pool.labels.size());
  std::ranges::merge(pool.labels, labels, std::back_inserter(all));
  return all;
}

Labels labels_of_pool(const Topology& topology, PoolIndex pool) {
  return labels_of_pool(topology, pool, level_labels(topology));
}

}  // namespace planner::model
