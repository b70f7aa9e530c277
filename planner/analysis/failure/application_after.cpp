// The members of a data quorum reach each other by the same links as the managers.
#include "planner/analysis/failure/application_after.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/analysis/application/dependencies.hpp"
#include "planner/analysis/application/member_hosts.hpp"
#include "planner/analysis/application/part_words.hpp"
#include "planner/analysis/failure/failover.hpp"
#include "planner/analysis/failure/promise.hpp"
#include "planner/analysis/links/tunnel_ways.hpp"
#include "planner/base/docker/heartbeat.hpp"
#include "planner/base/docker/timing.hpp"

namespace planner::failure {
namespace {

/// Returns nullopt if all places that are up reach each other.
std::optional<application::Partition> partition_after(const model::Cluster& cluster, const links::SiteMap& map,
                                                      const links::TunnelWays& tunnels,
                                                      const application::Application& parts, const Failure& failure) {
  std::vector<model::PlaceIndex> also;
  for (const application::MemberHost& host : parts.hosts)
    if (!host.down && (also.empty() || also.back() != host.place)) also.push_back(host.place);
  std::erase_if(also, [&](model::PlaceIndex place) { return is_lost(cluster.topology, failure, place); });
  links::Reachability reached = reachability(cluster, map, tunnels, failure, also);
  const auto reaches_all = [](const std::vector<bool>& row) { return std::ranges::find(row, false) == row.end(); };
  if (std::ranges::all_of(reached.reaches, reaches_all)) return std::nullopt;
  return application::Partition{std::move(reached)};
}

links::SiteMap sites_of(const model::Cluster& cluster) {
  return links::map_sites(cluster, model::managers_of(cluster.topology));
}

/// The application may outlive the cluster, so its links keep what they need of it.
std::shared_ptr<application::Links> links_of(const model::Cluster& cluster, const application::Application& parts) {
  const auto layout = std::make_shared<model::Cluster>();
  layout->topology = cluster.topology;
  layout->network = cluster.network;
  layout->links = cluster.links;
  const auto links = std::make_shared<application::Links>();
  links->cost = parts.hosts.size() + cluster.links.size();
  const links::TunnelWays tunnels = tunnels_along_links(cluster);
  links->find = [layout, tunnels, map = sites_of(cluster), none = read_failure(cluster.topology, {}).failure](
                    const application::Application& all, const application::HostLoss& loss) {
    Failure failure = none;
    failure.places = loss.places;
    for (const application::HostRun& run : loss.down)
      for (application::HostIndex each = run.first; each < run.end; ++each) {
        const application::MemberHost& host = all.hosts[each];
        if (host.node) failure.down[*host.node] = true;
        if (!host.node && host.pool && is_lost(layout->topology, failure, host.place))
          failure.down_pools[*host.pool] = true;
      }
    return partition_after(*layout, map, tunnels, all, failure);
  };
  links->already_partitioned = links->find(parts, {}).has_value();
  std::set<int> passed;
  for (const links::TunnelWay& route : tunnels.ways)
    if (route.to.size() > 1) passed.insert(route.through);
  for (const int region : passed)
    if (const std::optional<model::NodeIndex> relay = links::relay_of(cluster.topology, tunnels.regions[at(region)]))
      links->relays.push_back(application::host_of(*relay));
  return links;
}

/// Returns true if the goal names a loss that has all of the failure.
bool is_covered(const model::Topology& topology, const model::SurvivalGoal& goal, const Failure& failure) {
  std::vector<model::NodeIndex> nodes;
  for (const model::NodeIndex node : topology.nodes.indices())
    if (failure.down[node]) nodes.push_back(node);
  std::vector<model::PlaceIndex> places = failure.places;
  for (const model::PoolIndex pool : topology.pools.indices())
    if (failure.down_pools[pool]) places.push_back(topology.pools[pool].place);
  return promised(topology, goal, nodes, places);
}

/// Goals do not cover cuts and drains, so these are left out.
void break_goals(const model::Cluster& cluster, const application::Application& parts, Failure failure,
                 Simulation& simulation) {
  failure.cuts.clear();
  failure.drained.assign(failure.drained.size(), false);
  failure.drained_pools.assign(failure.drained_pools.size(), false);
  const application::HostLoss loss = loss_of(cluster, parts, failure);
  std::string quorum_lost, part_lost;
  for (const application::Part& part : parts.parts) {
    const application::PartOutcome hit{&part, application::outcome_of(parts, part, loss)};
    if (!part.is_guarded() || hit.outcome.promised() || hit.outcome.through) continue;
    if (part_lost.empty() && part.required)
      part_lost = fmt::format("the goal covers this loss, but {} {}", application::part_name(part),
                              application::state_words(hit.outcome.state, part.kind).verb);
    if (quorum_lost.empty() && part.kind == application::PartKind::quorum && !part.basis.assumed && hit.outcome.stops())
      quorum_lost = fmt::format("the goal covers this loss, but {} loses its quorum", part.id);
  }
  if (part_lost.empty() && application::workers_stand_for_services(cluster) &&
      application::workers_after(parts, application::worker_hosts(cluster.topology, parts), loss).most == 0 &&
      !application::may_grow_outside(cluster.topology, parts, loss.without_tasks))
    part_lost = "the goal covers this loss, but no worker is left";
  for (std::size_t i = 0; i < cluster.goals.survive.size() && !quorum_lost.empty(); ++i) {
    const model::SurvivalGoal& goal = cluster.goals.survive[i];
    if (!is_covered(cluster.topology, goal, failure)) continue;
    if (!simulation.quorum)
      simulation.goals.push_back({name_of(goal), false, quorum_lost});
    else if (simulation.goals[i].met)  // The survival goals come first.
      simulation.goals[i] = {name_of(goal), false, quorum_lost};
  }
  for (const model::SurvivalGoal& goal : cluster.goals.application) {
    const bool met = part_lost.empty() || !is_covered(cluster.topology, goal, failure);
    simulation.goals.push_back({application_goal_name(goal), met, met ? "" : part_lost});
  }
}

}  // namespace

application::Application find_application(const model::Cluster& cluster, const stackfile::Stack& stack,
                                          application::Placed placed) {
  application::Application parts = application::find_parts(cluster, stack, placed);
  if (!cluster.links.empty()) parts.links = links_of(cluster, parts);
  const Failover times = failover_times(docker::heartbeat_of(cluster));
  parts.restart_s = times.down_leader_outside.most + docker::kRestartWork;
  parts.restart_new_leader_s = times.down_leader_inside.most + docker::kRestartWork;
  if (cluster.dns) parts.failover_s = cluster.dns->failover_s;
  return parts;
}

application::HostLoss loss_of(const model::Cluster& cluster, const application::Application& application,
                              const Failure& failure) {
  const model::Topology& topology = cluster.topology;
  application::HostLoss loss =
      application::loss_of(application, topology, failure.down, failure.down_pools, failure.places);
  const application::HostLoss drained =
      application::loss_of(application, topology, failure.drained, failure.drained_pools, {});
  loss.without_tasks = application::united(loss.down, drained.down);
  if (failure.cuts.empty()) return application::with_links(application, std::move(loss));
  for (const Cut& cut : failure.cuts) loss.cuts.emplace_back(cut.from, cut.to);
  if (std::optional<application::Partition> already_partitioned =
          partition_after(cluster, sites_of(cluster), tunnels_along_links(cluster), application, failure))
    loss.partition = application::seen_by_leaders(application, loss, std::move(*already_partitioned), true);
  return loss;
}

void add_application(const model::Cluster& cluster, const application::Application& application, const Failure& failure,
                     Simulation& simulation) {
  const application::HostLoss loss = loss_of(cluster, application, failure);
  for (const application::Part& part : application.parts) {
    const application::Outcome outcome = application::outcome_of(application, part, loss);
    if (part.kind == application::PartKind::quorum && part.checked() && !part.uncertainties.suspected)
      simulation.quorums.push_back(
          {part.id, part.members.total, outcome.left, part.members.needs, !outcome.stops(), simulation.parts.size()});
    simulation.parts.push_back(outcome);
    simulation.data_lost.emplace_back();
    if (application::has_data(cluster, part))
      simulation.data_lost.back() = application::data_lost(cluster, application, part, loss);
  }
  simulation.application = application::application_after(application, simulation.parts);
  simulation.heartbeat_risk = application::heartbeat_risk_of(cluster, application, loss);
  const std::vector<application::HostIndex> workers = application::worker_hosts(cluster.topology, application);
  simulation.workers = static_cast<int>(workers.size());
  simulation.workers_left = application::workers_after(application, workers, loss);
  simulation.blocked_by = application::Users(application).blocked_by(simulation.parts);
  if (!cluster.goals.survive.empty() || !cluster.goals.application.empty())
    break_goals(cluster, application, failure, simulation);
}

}  // namespace planner::failure
