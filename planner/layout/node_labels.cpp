#include "planner/layout/node_labels.hpp"

#include <algorithm>
#include <array>
#include <set>

namespace planner::layout {
namespace {

constexpr std::array<model::Level, 4> kLabelled = {model::Level::group, model::Level::region, model::Level::zone,
                                                   model::Level::rack};
constexpr std::string_view kWorkers = "worker-";

const std::string& id_at(const model::Topology& topology, model::PlaceIndex place, std::string_view level) {
  const std::string* nearest = &topology.places[place].id;
  for (std::optional<model::PlaceIndex> at = place; at;) {
    const model::Place& here = topology.places[*at];
    if (model::name_of(here.level) == level) return here.id;
    if (level == "group") nearest = &here.id;
    at = here.parent;
  }
  return *nearest;
}

bool is_populated(const model::Pool& pool) { return pool.in_swarm && (pool.count > 0 || pool.scaling); }

bool takes_workers_tasks(const model::Pool& pool) {
  return is_populated(pool) && pool.role == model::Role::worker && pool.availability == model::Availability::active;
}

/// Where the nearest workers are that take tasks: in the place itself, else in the innermost one around it that has
/// some. None where the Swarm has none.
std::optional<model::PlaceIndex> nearest_workers(const model::Topology& topology, model::PlaceIndex place) {
  const auto first_of = [&](IndexRange<model::PoolIndex> pools) -> std::optional<model::PlaceIndex> {
    for (const model::PoolIndex pool : pools)
      if (takes_workers_tasks(topology.pools[pool])) return topology.pools[pool].place;
    return std::nullopt;
  };
  for (std::optional<model::PlaceIndex> at = place; at; at = topology.places[*at].parent)
    if (const std::optional<model::PlaceIndex> found = first_of(model::pools_of(topology.places[*at]))) return found;
  return first_of(topology.pools.indices());
}

/// Some nodes have a value that no worker has, and the workers have two at least.
bool has_idle_value(const model::Topology& topology, std::string_view level) {
  std::set<std::string_view> all, workers;
  for (const model::Pool& pool : topology.pools) {
    if (!is_populated(pool)) continue;
    const std::string_view id = id_at(topology, pool.place, level);
    all.insert(id);
    if (takes_workers_tasks(pool)) workers.insert(id);
  }
  return workers.size() > 1 && workers.size() < all.size();
}

/// A label of that name is the user's.
bool is_taken(const model::Topology& topology, const std::string& key) {
  return std::ranges::any_of(topology.pools, [&](const model::Pool& pool) {
    return std::ranges::any_of(pool.labels, [&](const auto& label) { return label.first == key; });
  });
}

}  // namespace

std::vector<std::string> level_labels(const model::Topology& topology) {
  if (topology.as_labelled) return {};
  std::array<bool, kLabelled.size()> used{};
  for (const model::Pool& pool : topology.pools) {
    if (!is_populated(pool)) continue;
    for (std::optional<model::PlaceIndex> at = pool.place; at; at = topology.places[*at].parent)
      used[static_cast<std::size_t>(topology.places[*at].level)] = true;
  }
  std::vector<std::string> levels, of_workers;
  for (const model::Level level : kLabelled) {
    if (!used[static_cast<std::size_t>(level)]) continue;
    levels.emplace_back(model::name_of(level));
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

model::Labels labels_of_pool(const model::Topology& topology, model::PoolIndex index,
                             const std::vector<std::string>& levels) {
  const model::Pool& pool = topology.pools[index];
  if (!pool.in_swarm) return {};
  if (topology.as_labelled) return pool.labels;
  model::Labels labels = pool.labels;
  std::optional<model::PlaceIndex> workers;
  for (const std::string& level : levels) {
    if (!level.starts_with(kWorkers)) {
      labels.emplace_back(level, id_at(topology, pool.place, level));
      continue;
    }
    if (!workers) workers = nearest_workers(topology, pool.place);
    labels.emplace_back(level, id_at(topology, workers.value_or(pool.place), level.substr(kWorkers.size())));
  }
  labels.emplace_back("role", model::name_of(pool.role));
  std::sort(labels.begin(), labels.end());
  return labels;
}

model::Labels labels_of_pool(const model::Topology& topology, model::PoolIndex pool) {
  return labels_of_pool(topology, pool, level_labels(topology));
}

}  // namespace planner::layout
