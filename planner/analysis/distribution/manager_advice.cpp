#include "planner/analysis/distribution/manager_advice.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <string>
#include <vector>

#include "planner/analysis/application/part_outcome.hpp"
#include "planner/analysis/chance/quorum_loss.hpp"
#include "planner/analysis/distribution/buckets.hpp"
#include "planner/analysis/failure/limits.hpp"
#include "planner/analysis/failure/promise.hpp"
#include "planner/analysis/links/analyse_quorum.hpp"
#include "planner/analysis/links/latency.hpp"
#include "planner/analysis/links/round_trips.hpp"
#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/model/derived_cluster.hpp"
#include "planner/base/text/index.hpp"

namespace planner::distribution {
namespace {

/// TrialLayout holds a copy of a cluster (the parsed file, with its zones, links and goals) whose only nodes are the
/// managers of the candidate placement.
class TrialLayout {
 public:
  /// `bucketed` divides the nodes of `cluster` into buckets of interchangeable nodes, and must outlive this object.
  TrialLayout(const model::Cluster& cluster, const BucketedLayout& bucketed);

  /// Returns the goals that are missed if bucket i has counts[i] managers. The names are keys of the [goals] table,
  /// such as "survive.zone", "survive_together", "commit_latency" or "downtime". A goal that cannot be evaluated does
  /// not count as missed.
  std::vector<std::string> missed_goals(const Counts& counts);

 private:
  /// Replaces all nodes of the copy with the managers of `counts`.
  void place_managers(const Counts& counts);

  const BucketedLayout& bucketed_;
  model::Cluster cluster_;
};

TrialLayout::TrialLayout(const model::Cluster& cluster, const BucketedLayout& bucketed) : bucketed_(bucketed) {
  cluster_ = model::infrastructure_of(cluster);
  cluster_.goals = cluster.goals;
}

void TrialLayout::place_managers(const Counts& counts) {
  model::Topology& topology = cluster_.topology;
  topology.nodes = {};
  topology.pools = {};
  for (model::FailureDomain& domain : topology.domains) {
    domain.nodes.clear();
    domain.pools.clear();
  }
  std::vector<std::pair<model::PlaceIndex, std::size_t>> taken;
  for (std::size_t bucket = 0; bucket < counts.size(); ++bucket)
    if (counts[bucket] > 0) taken.emplace_back(bucketed_.places[bucket].place, bucket);
  std::ranges::sort(taken);
  auto next = taken.begin();
  for (const model::PlaceIndex index : topology.places.indices()) {
    model::Place& place = topology.places[index];
    place.first_node = topology.nodes.next();
    place.first_pool = topology.pools.next();
    place.node_count = place.pool_count = 0;
    for (; next != taken.end() && next->first == index; ++next) {
      model::Pool pool;
      pool.place = index;
      pool.role = model::Role::manager;
      pool.count = pool.node_count = counts[next->second];
      pool.first_node = topology.nodes.next();
      for (const model::NodeIndex node : model::nodes_of(pool)) {
        topology.nodes.push_back({std::to_string(node.value()), topology.pools.next(), "", ""});
        for (const int number : bucketed_.problem.buckets[next->second].domains)
          if (model::FailureDomain& domain = topology.domains[model::DomainIndex(number)]; !domain.place)
            domain.nodes.push_back(node);
      }
      for (std::optional<model::PlaceIndex> around = index; around; around = topology.places[*around].parent) {
        topology.places[*around].node_count += pool.count;
        ++topology.places[*around].pool_count;
      }
      topology.pools.push_back(std::move(pool));
    }
  }
}

std::vector<std::string> TrialLayout::missed_goals(const Counts& counts) {
  const model::Goals& goals = cluster_.goals;
  if (goals.survive.empty() && !goals.commit_latency && !goals.downtime) return {};
  place_managers(counts);
  const std::optional<quorum::Quorum> quorum = links::analyse_quorum(cluster_, 1);
  std::vector<std::string> missed;
  for (std::size_t i = 0; i < goals.survive.size(); ++i)
    if (!quorum || !quorum->goals[i].met) missed.push_back(failure::name_of(goals.survive[i]));
  if (!quorum) return missed;
  const std::vector<model::NodeIndex> managers = model::managers_of(cluster_.topology);
  const links::SiteMap map = links::map_sites(cluster_, managers);
  const failure::Limits limits = failure::judge_limits(
      goals, *quorum, goals.commit_latency ? links::judge_latency(cluster_, map, managers) : links::LatencyJudged(),
      goals.downtime ? chance::judge_loss(cluster_, map, managers) : std::nullopt);
  if (limits.commit_latency && !limits.commit_latency->met) missed.emplace_back("commit_latency");
  if (limits.downtime && !limits.downtime->met) missed.emplace_back("downtime");
  return missed;
}

/// The table of round trips grows with the square of the zones. Beyond this number, latency decides nothing.
constexpr std::size_t kMostZonesWithLatency = 500;

/// One call of TrialLayout::missed_goals costs this many search steps for each domain.
constexpr std::int64_t kTrialStepsPerDomain = 30;

/// Returns the odd sizes that have at least three managers and tolerate as many failed managers as today, as far as the
/// goal max_managers and the nodes allow.
std::vector<Size> manager_sizes(const model::Cluster& cluster, const Problem& problem, int today) {
  int total_capacity = 0;
  for (const Bucket& bucket : problem.buckets) total_capacity = std::min(kMostMembers, total_capacity + bucket.most);
  const int most =
      std::min(kMostMembers, cluster.goals.max_managers ? cluster.goals.max_managers->count : kMostRecommended);
  const auto odd = [](int number) { return number % 2 == 0 ? number - 1 : number; };
  const int least = std::min(odd(most), std::max(3, odd(std::min({today, kMostRecommended, total_capacity}))));
  std::vector<Size> sizes;
  for (int members = least; members <= most; members += 2) sizes.push_back({members, quorum::majority_of(members)});
  return sizes;
}

/// Returns false if there are round trips, but too many zones to compare them.
bool add_round_trips(BucketedLayout& bucketed, const model::Cluster& cluster) {
  if (!links::knows_round_trips(cluster)) return true;
  if (bucketed.zones.size() > kMostZonesWithLatency) return false;
  const links::SiteMap map = links::map_sites(cluster, {});
  std::vector<int> parts(bucketed.zones.size());
  for (std::size_t bucket = 0; bucket < bucketed.places.size(); ++bucket)
    parts[at(bucketed.problem.buckets[bucket].zone)] = map.part_of_place[bucketed.places[bucket].place];
  const links::RoundTrips trips =
      links::round_trips(cluster, map, parts, std::vector<bool>(map.part_places.size(), false));
  bool all_known = true;
  for (const int from : parts) {
    std::vector<double>& row = bucketed.problem.ms.emplace_back();
    for (const int to : parts) row.push_back(trips.ms[at(from)][at(to)]);
    all_known = all_known && std::ranges::all_of(row, [](double ms) { return std::isfinite(ms); });
  }
  if (cluster.goals.commit_latency && all_known)
    bucketed.problem.commit_goal_ms = cluster.goals.commit_latency->seconds * 1000;
  return true;
}

/// Returns true if some goal needs a TrialLayout. The search only counts members: it knows neither probabilities, nor
/// which links remain after several losses.
bool needs_trials(const model::Cluster& cluster, const Problem& problem) {
  const auto several = [](const model::SurvivalGoal& goal) {
    return goal.losses.size() > 1 || (goal.losses.front().second > 1 && goal.losses.front().first != "node");
  };
  return cluster.goals.downtime || (cluster.goals.commit_latency && !problem.ms.empty() && !problem.commit_goal_ms) ||
         (!cluster.links.empty() && std::ranges::any_of(cluster.goals.survive, several));
}

}  // namespace

BucketedLayout manager_buckets(const model::Cluster& cluster) {
  const model::Topology& topology = cluster.topology;
  BucketedLayout bucketed = buckets_of(cluster, [](const model::Pool& pool) { return pool.in_swarm; });
  const auto up = [&](model::NodeIndex node) { return !topology.pools[topology.nodes[node].pool].down; };
  for (const model::NodeIndex node : model::managers_of(topology))
    add_member(bucketed, bucketed.bucket_of[node], up(node));
  if (!cluster.live) return bucketed;
  for (std::size_t i = 0; i < bucketed.places.size(); ++i) {
    Bucket& bucket = bucketed.problem.buckets[i];
    // A node without a place may be in any domain, so it must not look like a safe one.
    const bool unplaced = bucket.domains.empty() && bucketed.places.size() > 1;
    bucket.most = unplaced ? bucket.now : static_cast<int>(std::ranges::count_if(bucketed.places[i].nodes, up));
    bucket.most = std::min(bucket.most, kMostMembers);
  }
  return bucketed;
}

std::set<model::NodeIndex> nodes_in_use(const application::Application& application) {
  std::set<model::NodeIndex> nodes;
  for (const application::Part& part : application.parts) {
    if (part.kind == application::PartKind::swarm || !part.checked()) continue;
    const bool bound =
        part.kind == application::PartKind::quorum || part.service.restart_blocker == application::RestartBlocker::data;
    if (!application::is_determined(application, part) || (!bound && part.fatal.nodes.empty())) continue;
    for (const application::HostIndex host : application::member_hosts(application, part))
      if (const auto node = application.hosts[host].node) nodes.insert(*node);
  }
  return nodes;
}

Advice advise_on_managers(const model::Cluster& cluster, const std::set<model::NodeIndex>& in_use) {
  BucketedLayout bucketed = manager_buckets(cluster);
  Problem& problem = bucketed.problem;
  for (const model::NodeIndex node : model::managers_up(cluster.topology))
    if (in_use.contains(node)) ++problem.buckets[at(bucketed.bucket_of[node])].with_data;
  const int today = std::accumulate(problem.zone_now.begin(), problem.zone_now.end(), 0);
  problem.sizes = manager_sizes(cluster, problem, today);
  const bool with_latency = add_round_trips(bucketed, cluster);
  TrialLayout trial(cluster, bucketed);
  if (needs_trials(cluster, problem)) {
    problem.missed = [&](const Counts& counts) { return static_cast<int>(trial.missed_goals(counts).size()); };
    problem.missed_steps = kTrialStepsPerDomain * std::ssize(problem.level_of);
  }
  Advice advice = advise(bucketed, cluster, {today, quorum::majority_of(today)});
  const std::optional<model::MaxManagers>& most = cluster.goals.max_managers;
  advice.proved = advice.proved && with_latency && (!most || std::min(most->count, today) <= kMostMembers);
  advice.now.missed_goals = trial.missed_goals(advice.now.counts);
  advice.best.missed_goals = trial.missed_goals(advice.best.counts);
  if (most && today > most->count) advice.now.missed_goals.emplace_back("max_managers");
  return advice;
}

bool needs_advice(const model::Cluster& cluster, const quorum::Quorum& quorum, const failure::Limits& limits) {
  const auto missed = [](const std::optional<failure::Limit>& limit) { return limit && !limit->met; };
  const model::RoleCounts all = model::count_roles(cluster.topology);
  const auto avoidable = [&](const quorum::DomainQuorum& entry) {
    if (entry.side >= quorum.majority) return false;
    const model::RoleCounts inside = model::count_roles(cluster.topology, cluster.topology.domains[entry.domain]);
    return inside.manager < all.manager || inside.worker < all.worker;
  };
  return quorum.managers % 2 == 0 || quorum.managers < 3 || missed(limits.max_managers) ||
         (!cluster.goals.max_managers && quorum.managers > kMostRecommended) || missed(limits.commit_latency) ||
         std::ranges::any_of(quorum.goals, [](const quorum::GoalQuorum& goal) { return !goal.met; }) ||
         std::ranges::any_of(quorum.domains, avoidable);
}

}  // namespace planner::distribution
