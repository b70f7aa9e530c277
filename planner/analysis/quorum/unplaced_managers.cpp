#include "planner/analysis/quorum/unplaced_managers.hpp"

#include <algorithm>

namespace planner::quorum {

std::vector<model::NodeIndex> unplaced_managers(const model::Cluster& cluster, std::string_view level) {
  if (!cluster.live || level == model::name_of(model::Level::node)) return {};
  const model::Topology& topology = cluster.topology;
  std::vector<model::NodeIndex> managers = model::managers_up(topology);
  std::erase_if(managers, [&](model::NodeIndex manager) {
    if (std::ranges::binary_search(cluster.live->unplaced, manager)) return false;
    // Groups and racks are optional; every machine is in some zone.
    return level != model::name_of(model::Level::zone) ||
           model::ancestor(topology, model::place_of(topology, manager), model::Level::zone).has_value();
  });
  return managers;
}

std::optional<Doubt> find_doubt(const model::Cluster& cluster, const Quorum& quorum) {
  for (const LevelQuorum& level : quorum.levels) {
    const std::vector<model::NodeIndex> managers = unplaced_managers(cluster, level.level);
    if (managers.empty()) continue;
    for (const LossOfSome& loss : level.losses)
      if (loss.lost <= level.survives && loss.least_left - std::ssize(managers) < quorum.majority)
        return Doubt{level.level, managers, loss.lost};
  }
  return std::nullopt;
}

}  // namespace planner::quorum
