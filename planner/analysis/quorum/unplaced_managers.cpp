#include "planner/analysis/quorum/unplaced_managers.hpp"

#include <algorithm>

namespace planner::quorum {

bool is_unplaced(const model::Cluster& cluster, model::NodeIndex node, std::string_view level) {
  if (!cluster.live || level == model::name_of(model::Level::node)) return false;
  // Groups and racks are optional; every machine is in some zone.
  return std::ranges::binary_search(cluster.live->unplaced, node) ||
         (level == model::name_of(model::Level::zone) &&
          !model::ancestor(cluster.topology, model::place_of(cluster.topology, node), model::Level::zone));
}

std::vector<model::NodeIndex> unplaced_managers(const model::Cluster& cluster, std::string_view level) {
  if (!cluster.live) return {};
  std::vector<model::NodeIndex> managers = model::managers_up(cluster.topology);
  std::erase_if(managers, [&](model::NodeIndex manager) { return !is_unplaced(cluster, manager, level); });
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
