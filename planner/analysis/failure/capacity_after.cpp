#include "planner/analysis/failure/capacity_after.hpp"

#include <algorithm>
#include <set>

#include "planner/analysis/capacity/capacity_model.hpp"
#include "planner/analysis/failure/promise.hpp"

namespace planner::failure {
namespace {

/// Lists the lost nodes on which services may run. Other nodes do not affect capacity goals.
struct LostCapacity {
  std::vector<model::NodeIndex> nodes;
  std::vector<model::PlaceIndex> places;  // The lost autoscaled pools are in these places.
};

LostCapacity taken_by(const model::Topology& topology, const capacity::CapacityModel& model,
                      const IndexedVector<model::NodeIndex, bool>& down,
                      const IndexedVector<model::PoolIndex, bool>& down_pools) {
  LostCapacity taken;
  for (const capacity::NodeRange& run : model.runs) {
    const model::Pool& pool = topology.pools[run.pool];
    if (pool.scaling && pool.scaling->min > 0 && down_pools[run.pool]) taken.places.push_back(pool.place);
    if (pool.scaling) continue;
    for (const model::NodeIndex node : IndexRange(run.first, run.count))
      if (down[node]) taken.nodes.push_back(node);
  }
  return taken;
}

/// Returns the names that the spec gives the services. A service that is split into zones has several deployed names.
std::set<std::string> names_of(const stackfile::Stack& stack, const std::vector<std::string>& deployed) {
  std::set<std::string> names;
  for (const model::Service& each : stack.services)
    if (std::ranges::find(deployed, each.name) != deployed.end()) names.insert(each.declared_name());
  return names;
}

/// Lowers the minimum of running tasks to `least`, and the maximum by `missing`.
void correct(Moment& moment, int least, int missing) {
  moment.running.min = std::min(moment.running.min, least);
  moment.running.max = std::max(moment.running.max - missing, moment.running.min);
  moment.running.mean = std::clamp<double>(moment.running.mean, moment.running.min, moment.running.max);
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
  const LostCapacity taken = taken_by(cluster.topology, *model, down, failure.down_pools);
  std::vector<CapacityGoalAfter> goals;
  for (const model::CapacityGoal& goal : cluster.goals.capacity) {
    const model::SurvivalGoal loss{{{goal.level, goal.count}}, false, goal.where};
    const bool covered = promised(cluster.topology, loss, taken.nodes, taken.places);
    goals.push_back({"capacity." + goal.level, after->fits == capacity::Fits::yes || !covered, *after});
  }
  return goals;
}

std::vector<std::string> stranded_services(const model::Cluster& cluster, const stackfile::Stack& stack,
                                           const Failure& failure) {
  const std::optional<capacity::CapacityModel> model = capacity::model_capacity(cluster, stack);
  if (!model) return {};
  const std::vector<std::int64_t> left =
      capacity::count_left(cluster.topology, *model, failure.down, failure.down_pools);
  std::vector<std::string> names;
  for (std::size_t task = 0; task < model->services.size(); ++task)
    if (const std::vector<int>& kinds = model->kinds_of[task];
        !kinds.empty() && std::ranges::none_of(kinds, [&](int kind) { return left[at(kind)] > 0; }))
      names.push_back(model->services[task]->name);
  return names;
}

std::vector<capacity::Bottleneck> withhold_addresses(const model::Cluster& cluster, const stackfile::Stack& stack,
                                                     const Failure& failure, Forecast& forecast) {
  const IndexedVector<model::NodeIndex, bool> no_node(failure.down.size(), false);
  const IndexedVector<model::PoolIndex, bool> no_pool(failure.down_pools.size(), false);
  const std::vector<capacity::Bottleneck> before = capacity::short_networks_after(cluster, stack, no_node, no_pool);
  if (!forecast.rescheduled) return before;
  std::vector<capacity::Bottleneck> after =
      capacity::short_networks_after(cluster, stack, failure.down, failure.down_pools);
  for (const capacity::Bottleneck& network : after) {
    const bool always = std::ranges::find(before, network.what, &capacity::Bottleneck::what) != before.end();
    const std::set<std::string> names = names_of(stack, network.services);
    for (ServiceForecast& service : forecast.services) {
      if (!names.contains(service.name)) continue;
      // Of several services on the network any may be the one that lacks addresses.
      const auto missing =
          names.size() > 1 ? 0
                           : static_cast<int>(std::min<std::int64_t>(network.wanted - network.held, service.replicas));
      const int survivors = always ? 0 : std::max(service.replicas - service.lost.max, 0);
      correct(service.after, survivors, missing);
      correct(service.after_staggered, survivors, missing);
      if (!always) continue;
      for (Moment* moment : {&service.before, &service.returned, &service.mended}) correct(*moment, 0, missing);
    }
  }
  return after;
}

}  // namespace planner::failure
