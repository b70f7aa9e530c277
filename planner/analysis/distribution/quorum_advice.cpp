#include "planner/analysis/distribution/quorum_advice.hpp"

#include <algorithm>
#include <set>

#include "planner/analysis/application/part_outcome.hpp"

namespace planner::distribution {
namespace {

Size size_of_quorum(const model::DataQuorum& stated, const application::Part& part) {
  if (part.members > part.needs) return {part.members, part.needs};
  const int needs = std::max({2, stated.needs.value_or(0), stated.at_least.value_or(0)});
  return {2 * needs - 1, needs};
}

/// Tasks can go to the active nodes, one to each. Members outside the stack can go to any zone.
Seating quorum_seating(const model::Cluster& cluster, const application::Application& application,
                       const std::vector<application::SpotIndex>& members, bool tasks) {
  const model::Topology& topology = cluster.topology;
  std::set<const model::Pool*> holding;
  std::vector<model::PlaceIndex> outside;
  for (const application::SpotIndex index : members) {
    const application::Spot& spot = application.spots[index];
    if (spot.node)
      holding.insert(&topology.pools[*spot.pool]);
    else
      outside.push_back(spot.place);
  }
  const auto usable = [&](const model::Pool& pool) {
    const bool runs_tasks = pool.availability == model::Availability::active && pool.role != model::Role::loadbalancer;
    return holding.contains(&pool) || (!pool.down && !topology.places[pool.place].edge && (!tasks || runs_tasks));
  };
  Seating seating = seats_of(cluster, usable, outside);
  for (const application::SpotIndex index : members) {
    const application::Spot& spot = application.spots[index];
    add_member(seating, spot.node ? seating.seat_of[*spot.node] : seating.seat_outside.at(spot.place), true);
  }
  for (std::size_t i = 0; i < seating.places.size(); ++i) {
    Seat& seat = seating.problem.seats[i];
    const SeatPlace& place = seating.places[i];
    // A member whose zone is not known must not look safer than the others.
    const bool vague = !model::ancestor(topology, place.place, model::Level::zone) &&
                       model::count_places(topology, model::Level::zone) > 0;
    if (vague || (tasks && place.nodes.empty()))
      seat.most = std::min(seat.now, kMostMembers);
    else if (tasks)
      seat.most = std::min(static_cast<int>(place.nodes.size()), kMostMembers);
  }
  return seating;
}

}  // namespace

std::optional<Advice> advise_on_quorum(const model::Cluster& cluster, const application::Application& application,
                                       const application::Verdict& verdict, const application::Part& part) {
  if (part.kind != application::Kind::quorum || !part.checked() || part.unseen > 0) return std::nullopt;
  const model::DataQuorum& stated = cluster.quorums[*part.quorum];
  const Size size = size_of_quorum(stated, part);
  if (size.members > kMostMembers || part.needs < 2) return std::nullopt;
  std::vector<application::SpotIndex> members;
  if (application::is_determined(application, part)) members = application::member_spots(application, part);
  Seating seating = quorum_seating(cluster, application, members, !stated.services.empty());
  seating.problem.sizes = {size};
  if (part.assumed) seating.problem.goals.clear();
  Advice advice = advise(seating, cluster.topology, {part.members, part.needs});
  advice.now.fatal = part.fatal;
  if (advice.obstacle && advice.obstacle->kind == Obstacle::Kind::few_nodes) advice.best = advice.now;
  for (const application::MissedGoal& missed : verdict.missed_survival)
    if (missed.hit.part == &part) advice.now.missed_goals.push_back(seating.problem.goals[missed.goal].name);
  return advice;
}

}  // namespace planner::distribution
