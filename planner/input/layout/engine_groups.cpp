#include "planner/input/layout/engine_groups.hpp"

#include <algorithm>

#include "planner/base/docker/release.hpp"

namespace planner::layout {
namespace {

model::EngineGroup& group_of(std::vector<model::EngineGroup>& groups, const std::string& version) {
  const auto found = std::ranges::find(groups, version, &model::EngineGroup::version);
  return found != groups.end() ? *found : groups.emplace_back(model::EngineGroup{.version = version});
}

docker::Release release_of(const model::EngineGroup& group) {
  const std::optional<docker::Releases> releases = docker::parse_releases(group.version);
  return releases ? releases->from : docker::Release{};
}

std::vector<model::EngineGroup> sorted(std::vector<model::EngineGroup> groups) {
  std::ranges::stable_sort(groups, {}, release_of);
  return groups;
}

}  // namespace

std::vector<model::EngineGroup> engines_of(const model::Topology& topology, std::string_view stated,
                                           const text::SourceRange& where) {
  std::vector<model::EngineGroup> groups;
  for (const model::Pool& pool : topology.pools) {
    const int count = pool.scaling ? std::max(pool.count, 1) : pool.count;
    if (!pool.in_swarm || count == 0) continue;
    model::EngineGroup& group = group_of(groups, pool.engine);
    if (group.nodes == 0) {
      group.first = pool.node_count > 0 ? topology.nodes[pool.first_node].id : topology.places[pool.place].id;
      group.where = !stated.empty() && pool.engine == stated ? where : pool.where;
    }
    group.nodes += count;
    if (pool.role == model::Role::manager) group.managers += count;
  }
  return sorted(std::move(groups));
}

}  // namespace planner::layout
