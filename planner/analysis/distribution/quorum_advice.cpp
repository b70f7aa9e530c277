#include "planner/analysis/distribution/quorum_advice.hpp"

#include <algorithm>
#include <iterator>
#include <set>

#include "planner/analysis/application/crowding.hpp"
#include "planner/analysis/application/part_outcome.hpp"

namespace planner::distribution {
namespace {

constexpr int kMostSpreadEvenly = 9;

Size size_of_quorum(const model::DataQuorum& stated, const application::Part& part) {
  if (part.members.total > part.members.needs) return {part.members.total, part.members.needs};
  const int needs = std::max({2, stated.needs.value_or(0), stated.at_least.value_or(0)});
  return {2 * needs - 1, needs};
}

/// Tasks can go to the eligible nodes, one to each. Members outside the stack can go to any zone.
BucketedLayout quorum_buckets(const model::Cluster& cluster, const application::Application& application,
                              const QuorumCandidates& candidates, bool tasks) {
  const model::Topology& topology = cluster.topology;
  const std::vector<application::HostIndex>& members = candidates.members;
  std::set<const model::Pool*> holding;
  std::vector<model::PlaceIndex> outside;
  for (const application::HostIndex index : members) {
    const application::MemberHost& host = application.hosts[index];
    if (host.node)
      holding.insert(&topology.pools[*host.pool]);
    else
      outside.push_back(host.place);
  }
  const auto usable = [&](const model::Pool& pool) {
    return holding.contains(&pool) || candidates.pools.contains(model::PoolIndex(&pool - &*topology.pools.begin()));
  };
  BucketedLayout bucketed = buckets_of(cluster, usable, outside);
  for (const application::HostIndex index : members) {
    const application::MemberHost& host = application.hosts[index];
    add_member(bucketed, host.node ? bucketed.bucket_of[*host.node] : bucketed.bucket_outside.at(host.place), true);
  }
  for (std::size_t i = 0; i < bucketed.places.size(); ++i) {
    Bucket& bucket = bucketed.problem.buckets[i];
    const BucketPlace& place = bucketed.places[i];
    // A member whose zone is not known must not look safer than the others.
    const bool vague = !model::ancestor(topology, place.place, model::Level::zone) &&
                       model::count_places(topology, model::Level::zone) > 0;
    if (vague || (tasks && place.nodes.empty()))
      bucket.most = std::min(bucket.now, kMostMembers);
    else if (tasks && !candidates.grows)
      bucket.most = std::min(static_cast<int>(place.nodes.size()), kMostMembers);
  }
  return bucketed;
}

}  // namespace

QuorumCandidates candidates_of_quorum(const model::Cluster& cluster, const stackfile::SwarmNodes& nodes,
                                      const application::Application& application, const application::Part& part) {
  const model::Topology& topology = cluster.topology;
  const model::DataQuorum& stated = cluster.quorums[*part.quorum];
  QuorumCandidates candidates;
  for (const model::PoolIndex index : topology.pools.indices())
    if (const model::Pool& pool = topology.pools[index];
        !pool.down && !topology.places[pool.place].edge &&
        (!cluster.residency || cluster.residency->only_named ||
         model::lies_in(topology, pool.place, cluster.residency->places)))
      candidates.pools.insert(index);
  for (const model::Service& member : cluster.services) {
    if (cluster.control != model::Control::centralized || std::ranges::count(stated.services, member.name) == 0)
      continue;
    model::Service free{.constraints = member.constraints, .on = member.on, .arch = member.arch};
    std::erase_if(free.constraints, stackfile::picks_nodes);
    const std::vector<model::PoolIndex> eligible = stackfile::eligible_pools(topology, free, nodes);
    const application::Needs needs = application::needs_of(member);
    std::erase_if(candidates.pools, [&](model::PoolIndex pool) {
      return !std::ranges::binary_search(eligible, pool) || topology.pools[pool].role == model::Role::loadbalancer ||
             application::tasks_that_fit(needs, topology.pools[pool], 1) == 0;
    });
  }
  const bool all_known = application::is_determined(application, part);
  for (const application::Part& each : application.parts)
    if ((all_known ? &each == &part : each.is_member() && each.quorum == part.quorum) && each.checked() &&
        application::is_determined(application, each))
      std::ranges::copy(application::member_hosts(application, each), std::back_inserter(candidates.members));
  return candidates;
}

std::optional<QuorumAdvice> advise_on_quorum(const model::Cluster& cluster, const application::Application& application,
                                             const application::Verdict& verdict, const application::Part& part,
                                             const QuorumCandidates& candidates) {
  if (!part.checked() || part.members.unseen > 0) return std::nullopt;
  const model::DataQuorum& stated = cluster.quorums[*part.quorum];
  const Size size = size_of_quorum(stated, part);
  if (size.members > kMostMembers) return std::nullopt;
  BucketedLayout bucketed = quorum_buckets(cluster, application, candidates, !stated.services.empty());
  bucketed.problem.sizes = {size};
  bucketed.problem.even = size.members <= kMostSpreadEvenly;
  if (part.basis.assumed) bucketed.problem.goals.clear();
  for (const model::SurvivalGoal& goal :
       part.required ? cluster.goals.application : std::vector<model::SurvivalGoal>()) {
    bucketed.problem.goals.push_back(goal_of(cluster.topology, goal));
    bucketed.problem.goals.back().name = "application." + goal.losses.front().first;
  }
  Advice advice = advise(bucketed, cluster, {part.members.total, part.members.needs});
  advice.now.fatal = part.fatal.domains;
  if (advice.obstacle && advice.obstacle->kind == Obstacle::Kind::few_nodes) advice.best = advice.now;
  for (const application::MissedGoal& missed : verdict.missed_survival)
    if (missed.hit.part == &part) advice.now.missed_goals.push_back(bucketed.problem.goals[missed.goal].name);
  for (const application::MissedGoal& missed : verdict.missed_application)
    if (missed.hit.part == &part)
      advice.now.missed_goals.push_back("application." + cluster.goals.application[missed.goal].losses.front().first);
  return QuorumAdvice{std::move(bucketed), std::move(advice)};
}

}  // namespace planner::distribution
