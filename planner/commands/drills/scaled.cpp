#include "planner/commands/drills/scaled.hpp"

#include <algorithm>
#include <charconv>

#include "planner/commands/drills/booted.hpp"

namespace planner::drills {
namespace {

int most_in_a_pool(const model::Cluster& cluster, model::Role role) {
  int most = 0;
  for (const model::Pool& pool : cluster.topology.pools)
    if (pool.role == role) most = std::max(most, pool.node_count);
  return most;
}

}  // namespace

std::optional<std::pair<model::Role, int>> read_scale(std::string_view text) {
  const std::size_t equals = text.find('=');
  if (equals == std::string_view::npos) return std::nullopt;
  const std::string_view role = text.substr(0, equals), number = text.substr(equals + 1);
  int count = 0;
  const auto [end, failed] = std::from_chars(number.data(), number.data() + number.size(), count);
  if (failed != std::errc() || end != number.data() + number.size() || count < 0) return std::nullopt;
  for (const model::Role each : {model::Role::loadbalancer, model::Role::worker})
    if (model::name_of(each) == role) return std::pair{each, count};
  return std::nullopt;
}

std::vector<SmallerLayout> smaller_layouts(const model::Cluster& cluster) {
  std::vector<SmallerLayout> layouts;
  std::size_t last = engines_of(shrink(cluster, {})).size();
  const auto add = [&](std::vector<std::pair<model::Role, int>> at_most) {
    const std::size_t engines = engines_of(shrink(cluster, {at_most.begin(), at_most.end()})).size();
    if (engines >= last) return;
    layouts.push_back({std::move(at_most), engines});
    last = engines;
  };
  for (int count = most_in_a_pool(cluster, model::Role::worker); count >= 1; --count)
    add({{model::Role::worker, count}});
  for (int count = most_in_a_pool(cluster, model::Role::loadbalancer); count >= 1; --count)
    add({{model::Role::worker, 1}, {model::Role::loadbalancer, count}});
  add({{model::Role::worker, 0}, {model::Role::loadbalancer, 0}});
  return layouts;
}

}  // namespace planner::drills
