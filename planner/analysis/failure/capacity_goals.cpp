#include "planner/analysis/failure/capacity_goals.hpp"

#include "planner/analysis/failure/promise.hpp"

namespace planner::failure {
namespace {

/// The lost nodes on which services may run. Other nodes do not affect capacity goals.
struct Taken {
  std::vector<model::NodeIndex> nodes;
  std::vector<model::PlaceIndex> places;  // of pools that scale by themselves
};

Taken taken_by(const model::Topology& topology, const capacity::CapacityModel& model,
               const IndexedVector<model::NodeIndex, bool>& down,
               const IndexedVector<model::PoolIndex, bool>& down_pools) {
  Taken taken;
  for (const capacity::NodeRun& run : model.runs) {
    const model::Pool& pool = topology.pools[run.pool];
    if (pool.scaling && pool.scaling->min > 0 && down_pools[run.pool]) taken.places.push_back(pool.place);
    if (pool.scaling) continue;
    for (const model::NodeIndex node : IndexRange(run.first, run.count))
      if (down[node]) taken.nodes.push_back(node);
  }
  return taken;
}

}  // namespace

std::vector<CapacityGoalAfter> capacity_goals_after(const model::Cluster& cluster, const stackfile::Stack& stack,
                                                    const Failure& failure) {
  if (cluster.goals.capacity.empty()) return {};
  const std::optional<capacity::CapacityModel> model = capacity::model_capacity(cluster, stack);
  if (!model) return {};
  IndexedVector<model::NodeIndex, bool> down = failure.down;
  for (const model::NodeIndex i : down.indices()) down[i] = down[i] || failure.drained[i];
  const std::optional<capacity::CapacityAfter> after =
      capacity::capacity_after(cluster, stack, down, failure.down_pools);
  if (!after || after->fits == capacity::Fits::unknown) return {};
  const Taken taken = taken_by(cluster.topology, *model, down, failure.down_pools);
  std::vector<CapacityGoalAfter> goals;
  for (const model::CapacityGoal& goal : cluster.goals.capacity) {
    const model::SurvivalGoal loss{{{goal.level, goal.count}}, false, goal.where};
    const bool covered = promised(cluster.topology, loss, taken.nodes, taken.places);
    goals.push_back({"capacity." + goal.level, after->fits == capacity::Fits::yes || !covered, *after});
  }
  return goals;
}

}  // namespace planner::failure
