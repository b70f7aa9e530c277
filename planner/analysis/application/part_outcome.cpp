// Question: does a part work after a loss, wherever Swarm has put its members?
// Model: a part works while `needs` members are up and reach the leader of the managers. Lost members count again if
// Swarm is certain to restart them with all they need: a quorum of managers, a node with free capacity, and their data.
// Idea: groups are placed independently, so the worst placement of the part is the worst of each group: it fills the
// lost hosts first. The best one fills the others first.
//
// Example: there are three members, at most one on each of a1, a2, b1, c1. The loss of zone a takes two at worst and
// one at best.
//
// Cost: each branch takes a binary search for each run of lost hosts. Source: own.
#include "planner/analysis/application/part_outcome.hpp"

#include <algorithm>
#include <limits>
#include <tuple>

#include "planner/analysis/application/client_paths.hpp"
#include "planner/analysis/application/largest_side.hpp"
#include "planner/analysis/application/member_hosts.hpp"

namespace planner::application {
namespace {

/// Computes the most members of a group that can be on a subset of the hosts of its branches.
class MostOn {
 public:
  explicit MostOn(int members) : free_(members) {}

  void add(const Branch& branch, int hosts) {
    const int most = static_cast<int>(std::min<std::int64_t>(branch.most, std::int64_t{branch.per_host} * hosts));
    owed_ += std::min(branch.least, most);
    more_ += most - std::min(branch.least, most);
    free_ -= branch.least;
  }
  int members() const { return static_cast<int>(owed_ + std::min(free_, more_)); }

 private:
  std::int64_t free_, owed_ = 0, more_ = 0;
};

struct Taken {
  int at_worst = 0, at_best = 0;

  void add(const Taken& more) { *this = {at_worst + more.at_worst, at_best + more.at_best}; }
};

Taken taken_from(const Application& application, const Group& group, const LostHosts& gone) {
  if (group.branches.empty()) {
    const int lost = count_in(group.fixed, gone.runs());
    return {lost, lost};
  }
  MostOn lost(group.count), left(group.count);
  for (const Branch& branch : group.branches) {
    const int count = gone.lost_of(branch.hosts);
    lost.add(branch, count);
    left.add(branch, static_cast<int>(application.sets[branch.hosts].size()) - count);
  }
  return {lost.members(), group.count - left.members()};
}

/// Returns how many of the remaining hosts are certain to have capacity for a task.
int hosts_with_capacity(const Group& group, const LostHosts& gone) {
  if (!group.free_capacity) return std::numeric_limits<int>::max();
  return std::max(gone.left_of(group.free_capacity->open) - group.free_capacity->full,
                  gone.left_of(group.free_capacity->safe));
}

/// Counts the members that a loss takes from all groups of a part.
struct Count {
  Taken lost;
  Taken movable;                 // These lost members still have an eligible node.
  int restarted = 0;             // This many of `movable.at_worst` restart if the managers have a quorum.
  int waiting = 0;               // These members are not lost, but may never have found free capacity.
  Cause obstacle = Cause::none;  // This cause prevents a restart or a start.
  bool touched = false;          // The loss takes a host that the part may use.
  double wait_s = 0;             // The settings of a movable group add at most this time to its restart.

  void add(const Application& application, const Group& group, const LostHosts& gone, const LostHosts& down);
};

void Count::add(const Application& application, const Group& group, const LostHosts& gone, const LostHosts& down) {
  const auto is_down = [&](HostIndex host) { return application.hosts[host].down || contains(down.runs(), host); };
  if (std::ranges::any_of(group.servers, is_down)) {
    lost.add({group.count, group.count});
    obstacle = Cause::server;
    return;
  }
  const Taken taken = taken_from(application, group, gone);
  lost.add(taken);
  touched = touched || taken.at_worst > 0;
  const int with_capacity = hosts_with_capacity(group, gone);
  if (group.free_capacity && group.free_capacity->at_deploy && with_capacity < group.count - taken.at_worst) {
    waiting += group.count - taken.at_worst - with_capacity;
    obstacle = std::max(obstacle, Cause::free_capacity);
  }
  if (!group.restarts_on || taken.at_worst == 0) return;
  const int nodes_lost = gone.lost_of(*group.restarts_on);
  if (nodes_lost == std::ssize(application.sets[*group.restarts_on])) return;
  const int dead = down.lost_of(*group.restarts_on);
  // A drain releases the volume.
  const bool volume_blocked = group.holds_volume && taken_from(application, group, down).at_worst > 0;
  movable.add({taken.at_worst, volume_blocked ? 0 : taken.at_best});
  wait_s = std::max(wait_s, group.waits.after(dead, nodes_lost > dead));
  if (volume_blocked)
    obstacle = std::max(obstacle, Cause::volume);
  else if (with_capacity == 0)
    obstacle = std::max(obstacle, Cause::free_capacity);
  else if (group.attempts > 0 && (nodes_lost > group.attempts || (dead > 0 && group.waits.lease_s > 0)))
    obstacle = std::max(obstacle, Cause::attempts);
  else
    restarted += taken.at_worst;
}

Cause cause_of(const Part& part, const Count& count, bool managers) {
  if (part.members.up < part.members.needs) return Cause::already;
  if (count.obstacle == Cause::server) return Cause::server;
  if (const int left = part.members.up - count.lost.at_worst; left + count.movable.at_worst >= part.members.needs)
    return managers || left >= part.members.needs ? count.obstacle : Cause::no_managers;
  if (part.kind != PartKind::service) return Cause::too_few;
  if (part.service.restart_blocker == RestartBlocker::data) return Cause::data;
  return part.service.restart_blocker == RestartBlocker::none ||
                 part.service.restart_blocker == RestartBlocker::global ||
                 part.service.restart_blocker == RestartBlocker::label
             ? Cause::pinned
             : Cause::too_few;
}

int needed_at_best(const Part& part) {
  return part.members.needs_at_best > 0 ? part.members.needs_at_best : part.members.needs;
}

/// Evaluates one part. Each step adds one source of uncertainty to the step that it calls.
struct PartEvaluator {
  const Application& application;
  const Part& part;
  const HostLoss& loss;
  const LostHosts& loss_down;
  const LostHosts& loss_without_tasks;

  Outcome with_unplaced_nodes() const;
  Outcome with_any_leader() const;
  Outcome among_themselves() const;
  Outcome without(const LostHosts& down, const LostHosts& without_tasks, bool restarts = true) const;
  Outcome also_without(const HostRuns& more) const;
  std::optional<double> restart_time() const;
  Cause uncertainty_of(const Count& count, int left, int back, const LostHosts& down) const;
};

/// Returns nullopt if the managers have no quorum.
std::optional<double> PartEvaluator::restart_time() const {
  const Part* swarm = find_part(application, PartKind::swarm);
  if (swarm == nullptr) return std::nullopt;
  const Outcome managers = PartEvaluator{application, *swarm, loss, loss_down, loss_without_tasks}.with_any_leader();
  if (managers.stops() && !application.assumes_quorum) return std::nullopt;
  const bool same_leader = managers.left == swarm->members.up && !loss.partition;
  return same_leader ? application.restart_s : application.restart_new_leader_s;
}

Cause PartEvaluator::uncertainty_of(const Count& count, int left, int back, const LostHosts& down) const {
  if (part.uncertainties.always) return part.uncertainties.always->cause;
  if (part.uncertainties.if_lost && count.lost.at_worst > 0) return part.uncertainties.if_lost->cause;
  if (part.uncertainties.if_restarted && left < part.members.needs) return part.uncertainties.if_restarted->cause;
  if (!loss.places.empty() && left + back - part.members.unseen < part.members.needs) return Cause::place;
  if (!part.uncertainties.unsure || down.lost_of(*part.uncertainties.unsure) == 0) return Cause::none;
  return part.kind == PartKind::service ? Cause::endpoint : Cause::place;
}

Outcome PartEvaluator::without(const LostHosts& down, const LostHosts& without_tasks, bool restarts) const {
  Count count;
  for (const Group& group : part.members.groups)  // A drain stops tasks, and a drained load balancer serves no clients.
    count.add(application, group, group.services.empty() && part.kind != PartKind::entry ? down : without_tasks, down);
  Outcome outcome{State::works, Cause::none, part.members.up - count.lost.at_worst,
                  part.members.up - count.lost.at_best};
  const std::optional<double> time = restarts && count.movable.at_worst > 0 ? restart_time() : std::nullopt;
  const int running = outcome.left - count.waiting, back = time ? count.restarted : 0;
  if (running + back < part.members.needs) {
    outcome.cause = cause_of(part, count, time.has_value());
    // Swarm knows nothing of the zone of a volume, but may happen to choose a node in it.
    const bool by_luck =
        outcome.cause == Cause::data && part.service.data.reach != stackfile::DataReach::node && loss.places.empty();
    const bool at_best = by_luck || outcome.left_at_best + (time ? count.movable.at_best : 0) >= needed_at_best(part);
    outcome.state = outcome.cause == Cause::free_capacity && !count.touched ? State::unknown
                    : at_best                                               ? State::may_stop
                                                                            : State::stops;
    return outcome;
  }
  outcome.cause = uncertainty_of(count, running, back, down);
  const bool interrupted = running < part.members.needs || (part.fails_over() && count.lost.at_worst > 0);
  outcome.state = outcome.cause != Cause::none ? State::unknown : interrupted ? State::recovers : State::works;
  if (back > 0 && outcome.promised() && !part.uncertainties.if_restarted) outcome.seconds = *time + count.wait_s;
  if (part.kind == PartKind::entry && outcome.left < part.members.up) outcome.seconds = application.failover_s;
  return outcome;
}

Outcome PartEvaluator::also_without(const HostRuns& more) const {
  const HostRuns down = united(loss.down, more);
  const HostRuns without_tasks = united(loss.without_tasks, more);
  return without({application, down}, {application, without_tasks});
}

/// Voters need each other, not the leader. It is not known on which side a member restarts, so none counts.
Outcome PartEvaluator::among_themselves() const {
  Outcome outcome = without(loss_down, loss_without_tasks, false);
  if (outcome.cause == Cause::no_managers) outcome.cause = Cause::too_few;
  if (outcome.cause == Cause::server) return outcome;
  const LargestSide side = largest_side(application, part, loss);
  outcome.left = side.at_worst + part.members.unseen;
  outcome.left_at_best = side.at_best + part.members.unseen;
  if (outcome.left >= part.members.needs) return outcome;
  if (!outcome.stops()) outcome.cause = Cause::partition;
  outcome.state = outcome.left_at_best >= needed_at_best(part) ? State::may_stop : State::stops;
  return outcome;
}

Outcome PartEvaluator::with_any_leader() const {
  if (!loss.partition) return without(loss_down, loss_without_tasks);
  const Outcome own = part.votes() ? among_themselves() : without(loss_down, loss_without_tasks);
  if (part.kind == PartKind::swarm || loss.partition->unreached.empty() || (part.votes() && !own.promised()))
    return own;
  std::vector<Outcome> views;
  for (const HostRuns& unreached : loss.partition->unreached) views.push_back(also_without(unreached));
  Outcome worst = std::ranges::max(views, {}, [](const Outcome& each) { return std::tuple(each.state, -each.left); });
  const Outcome uncertain{State::unknown, Cause::partition, own.left, own.left_at_best};
  // The voters may go on by themselves, on a side that the services do not reach.
  if (part.votes()) return worst.promised() ? own : uncertain;
  // A primary may also go on by itself, and then has no reason to fail over.
  const auto reaches_fewer = [&](const Outcome& view) {
    return view.left < own.left || view.left_at_best < own.left_at_best;
  };
  if (part.fails_over() && worst.promised() && std::ranges::any_of(views, reaches_fewer)) return uncertain;
  for (const Outcome& view : views) {
    worst.left_at_best = std::max(worst.left_at_best, view.left_at_best);
    if (worst.state == State::stops && view.state != State::stops) worst.state = State::may_stop;
  }
  if (!worst.stops() || own.stops()) return worst;
  worst.cause = Cause::partition;
  worst.cut_off = own.left >= part.members.needs;
  if (const std::optional<HostRuns>& apart = loss.partition->apart; apart && !also_without(*apart).stops())
    worst.state = State::unknown;
  return worst;
}

Outcome PartEvaluator::with_unplaced_nodes() const {
  Outcome outcome = with_any_leader();
  HostRuns unplaced;
  for (const model::PlaceIndex place : loss.places)
    if (application.maybe_in.has(place)) unplaced = united(unplaced, *application.maybe_in[place]);
  if (unplaced.empty() || !outcome.promised()) return outcome;
  const HostLoss more{united(loss.down, unplaced), united(loss.without_tasks, unplaced), loss.places, loss.partition};
  const LostHosts down(application, more.down);
  const LostHosts without_tasks(application, more.without_tasks);
  const Outcome worst = PartEvaluator{application, part, more, down, without_tasks}.with_any_leader();
  outcome.state = std::min(worst.state, State::unknown);
  outcome.cause = worst.stops() ? Cause::place : worst.cause;
  outcome.seconds = worst.seconds;
  return outcome;
}

}  // namespace

std::string_view name_of(State state) {
  constexpr std::string_view kNames[] = {"works", "recovers", "unknown", "may_stop", "stops"};
  return kNames[static_cast<std::size_t>(state)];
}

Outcome outcome_of(const Application& application, const Part& part, const HostLoss& loss) {
  return LossEvaluator(application, loss).outcome_of(part);
}

Outcome LossEvaluator::outcome_of(const Part& part) const {
  if (part.basis.coverage == Coverage::idle) return {State::stops, Cause::already};
  if (!part.checked()) return {State::unknown, Cause::not_checked};
  Outcome outcome = PartEvaluator{application_, part, loss_, down_, without_tasks_}.with_unplaced_nodes();
  if (Outcome clients = part.client_paths ? part.client_paths->after(loss_) : Outcome();
      clients.state > outcome.state) {
    clients.left = outcome.left;
    clients.left_at_best = outcome.left_at_best;
    outcome = clients;
  }
  for (const std::size_t each : part.dependencies.includes)
    include(application_.parts[each], outcome_of(application_.parts[each]), outcome);
  return outcome;
}

void include(const Part& included, const Outcome& included_outcome, Outcome& entry) {
  const bool longer = included_outcome.state == State::recovers && entry.state == State::recovers &&
                      included_outcome.seconds > entry.seconds;
  if (included_outcome.state > entry.state || longer)
    entry = {included_outcome.state, included_outcome.cause,   entry.left,
             entry.left_at_best,     included_outcome.seconds, &included};
}

bool is_determined(const Application& application, const Part& part) {
  return std::ranges::all_of(part.members.groups, [&](const Group& group) {
    std::int64_t slots = 0;
    for (const Branch& branch : group.branches) slots += branch.per_host * std::ssize(application.sets[branch.hosts]);
    return slots <= group.count;
  });
}

std::vector<HostIndex> member_hosts(const Application& application, const Part& part) {
  std::vector<HostIndex> hosts;
  for (const auto& [host, members] : most_on_hosts(application, part)) hosts.insert(hosts.end(), at(members), host);
  return hosts;
}

const Part* find_part(const Application& application, PartKind kind) {
  const auto found = std::ranges::lower_bound(application.parts, kind, {}, &Part::kind);
  return found == application.parts.end() || found->kind != kind ? nullptr : &*found;
}

}  // namespace planner::application
