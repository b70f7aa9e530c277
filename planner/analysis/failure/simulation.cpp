#include "planner/analysis/failure/simulation.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/failure/promise.hpp"
#include "planner/analysis/links/latency.hpp"
#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/text/index.hpp"

namespace planner::failure {
namespace {

/// Counts the nodes of these pools that are up.
model::RoleCounts count_up(const model::Topology& topology, const Failure& failure,
                           IndexRange<model::PoolIndex> pools) {
  model::RoleCounts up;
  for (const model::PoolIndex index : pools) {
    const model::Pool& pool = topology.pools[index];
    if (pool.scaling) {
      model::add(up, pool.role, failure.down_pools[index] ? 0 : pool.count);
      continue;
    }
    for (const model::NodeIndex node : model::nodes_of(pool)) model::add(up, pool.role, failure.down[node] ? 0 : 1);
  }
  return up;
}

std::vector<PlaceAfter> places_after(const model::Topology& topology, const Failure& failure) {
  std::vector<PlaceAfter> places;
  for (const model::FailureDomain& domain : topology.domains) {
    if (!domain.place) continue;
    const model::Place& place = topology.places[*domain.place];
    places.push_back(
        {*domain.place, model::count_roles(topology, domain), count_up(topology, failure, model::pools_of(place))});
  }
  return places;
}

QuorumAfter quorum_after(const std::vector<model::NodeIndex>& managers, const Reach& reach) {
  QuorumAfter after;
  after.managers = static_cast<int>(managers.size());
  after.majority = quorum::majority_of(after.managers);
  after.up = reach.managers_up;
  after.left = reach.sides.empty() ? 0 : reach.sides.front().nodes.manager;
  if (after.left >= after.majority) after.spare = after.left - after.majority;
  for (std::size_t i = 0; i < managers.size(); ++i)
    if (reach.may_lead[i]) after.leaders.push_back(managers[i]);
  after.kept = !after.leaders.empty();
  return after;
}

struct GoalJudge {
  const model::Cluster& cluster;
  const links::SiteMap& map;
  const std::vector<model::NodeIndex>& managers;
  const Failure& failure;
  const QuorumAfter& after;

  /// Survival goals do not cover cuts, so this ignores them.
  bool kept_without_cuts() const {
    if (failure.cuts.empty() || after.kept) return after.kept;
    Failure losses = failure;
    losses.cuts.clear();
    return quorum_after(managers, reach_after(cluster, map, managers, losses)).kept;
  }
  std::vector<GoalAfter> survival() const;
  std::optional<GoalAfter> latency() const;
};

std::vector<GoalAfter> GoalJudge::survival() const {
  std::vector<model::NodeIndex> down;
  for (const model::NodeIndex manager : managers)
    if (failure.down[manager]) down.push_back(manager);
  // Without links no place passes traffic for others, so only its managers count.
  std::vector<model::PlaceIndex> zones;
  const std::vector<bool> parts = parts_down(map, cluster.topology, failure);
  for (std::size_t part = 0; part < parts.size() && !cluster.links.empty(); ++part)
    if (parts[part]) zones.push_back(map.part_places[part]);
  const bool kept = kept_without_cuts();
  std::vector<GoalAfter> goals;
  for (const model::SurvivalGoal& goal : cluster.goals.survive) {
    GoalAfter result{name_of(goal), true, ""};
    result.met = kept || !promised(cluster.topology, goal, down, zones);
    if (!result.met) result.why = "the goal covers this loss, but the quorum is lost";
    goals.push_back(std::move(result));
  }
  return goals;
}

std::optional<GoalAfter> GoalJudge::latency() const {
  const std::optional<model::StatedTime>& goal = cluster.goals.commit_latency;
  if (!goal || !failure.cuts.empty()) return std::nullopt;  // latency of routes around a cut is unknown
  GoalAfter result{"commit_latency", after.kept, "without a quorum no change is committed"};
  if (!after.kept) return result;
  std::vector<bool> up;
  for (const model::NodeIndex manager : managers) up.push_back(!failure.down[manager]);
  const links::LatencyJudged judged = links::judge_latency(cluster, map, managers);
  const auto slow = links::slowest_leader(cluster, map, up, parts_down(map, cluster.topology, failure));
  if (!judged.latency || !slow) return std::nullopt;
  result.met = slow->commit_ms <= goal->seconds * 1000;
  result.why = result.met ? ""
                          : fmt::format("a leader in {} needs {:.4g} ms to commit, the goal is {:.4g} ms",
                                        cluster.topology.places[slow->place].id, slow->commit_ms, goal->seconds * 1000);
  return result;
}

}  // namespace

bool Simulation::holds() const {
  return (!quorum || quorum->kept) && application.holds() && std::ranges::all_of(goals, &GoalAfter::met);
}

Simulation simulate_failure(const model::Cluster& cluster, const FailureQuestion& question, const Failure& failure) {
  const model::Topology& topology = cluster.topology;
  Simulation simulation;
  simulation.asked = question;
  simulation.nodes = count_up(topology, failure, topology.pools.indices());
  for (const model::NodeIndex node : topology.nodes.indices())
    if (failure.drained[node] && !failure.down[node]) model::add(simulation.drained, model::role_of(topology, node), 1);
  for (const model::PoolIndex pool : topology.pools.indices())
    if (topology.pools[pool].scaling && failure.drained_pools[pool] && !failure.down_pools[pool])
      model::add(simulation.drained, topology.pools[pool].role, topology.pools[pool].count);
  simulation.places = places_after(topology, failure);
  const std::vector<model::NodeIndex> managers = model::managers_of(topology);
  if (cluster.control == model::Control::decentralized || managers.empty()) return simulation;
  const links::SiteMap map = links::map_sites(cluster, managers);
  Reach reach = reach_after(cluster, map, managers, failure);
  simulation.quorum = quorum_after(managers, reach);
  if (simulation.quorum->kept && !failure.cuts.empty())
    simulation.quorum->by_leader = down_by_leader(topology, failure, reach, simulation.quorum->leaders);
  const GoalJudge judge{cluster, map, managers, failure, *simulation.quorum};
  simulation.goals = judge.survival();
  if (std::optional<GoalAfter> latency = judge.latency()) simulation.goals.push_back(std::move(*latency));
  simulation.sides = std::move(reach.sides);
  return simulation;
}

}  // namespace planner::failure
