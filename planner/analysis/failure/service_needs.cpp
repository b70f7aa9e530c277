// A dump is judged twice: with the tasks where they are, and, once nodes are drained, wherever Swarm may put them.
#include "planner/analysis/failure/service_needs.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "planner/analysis/application/member_hosts.hpp"
#include "planner/analysis/application/part_words.hpp"
#include "planner/analysis/failure/application_after.hpp"
#include "planner/analysis/failure/promise.hpp"

namespace planner::failure {
namespace {

using application::PartKind;
using application::Part;
using application::State;

void add_once(std::vector<std::string>& names, const std::string& name) {
  if (std::ranges::find(names, name) == names.end()) names.push_back(name);
}

/// The stop is planned, so the managers get their quorum back.
State state_of(const application::Outcome& outcome) {
  return outcome.cause == application::Cause::no_managers ? State::recovers : outcome.state;
}

/// True if it makes no difference on which of its nodes the one task runs.
bool moves_freely(const Part& part) {
  return part.members.total == 1 && part.members.groups.size() == 1 && !part.uncertainties.if_restarted &&
         part.members.groups.front().restarts_on && !part.members.groups.front().free_capacity &&
         part.members.groups.front().attempts == 0;
}

}  // namespace

ServiceNeeds::ServiceNeeds(const model::Cluster& cluster, const stackfile::Stack& stack, const Failure& before)
    : cluster_(cluster),
      stack_(stack),
      model_(std::make_unique<capacity::CapacityModel>(
          capacity::model_capacity(cluster, stack).value_or(capacity::CapacityModel()))),
      room_(cluster.topology, *model_),
      failed_(before),
      before_(without_tasks(before)),
      traits_(cluster.topology.nodes.size()),
      asks_room_(room_.fits(before_)) {
  const model::Topology& topology = cluster.topology;
  failed_.cuts.clear();
  concerned_.nodes.assign(topology.nodes.size(), false);
  concerned_.pools.assign(topology.pools.size(), false);
  for (const capacity::NodeRange& run : model_->runs) {
    if (topology.pools[run.pool].scaling) concerned_.pools[run.pool] = true;
    for (const model::NodeIndex node : IndexRange(run.first, topology.pools[run.pool].scaling ? 0 : run.count))
      concerned_.nodes[node] = true;
  }
  if (!asks_room_) missed_.emplace_back("room for all tasks");
  for (const model::CapacityGoal& goal : cluster.goals.capacity) {
    if (model_->services.empty()) break;
    if (asks_room_ && room_.fits_after(before_, goal))
      capacity_goals_.push_back(&goal);
    else
      missed_.push_back("capacity." + goal.level);
  }
  add_view(application::Placed::as_seen);
}

void ServiceNeeds::expect_moves() {
  if (views_.size() == 1 && cluster_.live && cluster_.live->shows_tasks) add_view(application::Placed::anew);
}

void ServiceNeeds::add_view(application::Placed placed) {
  const bool first = views_.empty();
  View& view = views_.emplace_back(View{find_application(cluster_, stack_, placed)});
  for (Part& part : view.parts.parts) part.dependencies.includes.clear();  // the proxies are needs of their own
  const application::HostLoss before = loss_of(cluster_, view.parts, failed_);
  if (first) lost_before_ = before;
  const std::vector<std::size_t> alike = application::first_alike(view.parts);
  std::map<std::tuple<std::size_t, bool, bool>, std::size_t> known;
  for (std::size_t index = 0; index < alike.size(); ++index) {
    const Part& part = view.parts.parts[index];
    if (!part.is_guarded() || part.kind == PartKind::swarm || (part.checked() && part.members.needs == 0)) continue;
    // A task that Swarm cannot restart matters where it runs now.
    if (!first && (!part.checked() ||
                   (part.members.total == 1 && part.service.restart_blocker != application::RestartBlocker::none)))
      continue;
    const State now = part.basis.coverage == application::Coverage::unknown
                          ? State::works  // but it may be on any node
                          : state_of(outcome_of(view.parts, part, before));
    const bool may_pause = (part.kind == PartKind::service && part.members.total == 1) || part.fails_over();
    const State wanted = may_pause ? State::recovers : State::works;
    if (now > wanted && first)
      missed_.push_back((part.kind == PartKind::quorum ? "the quorum of " : "the availability of ") + part_name(part));
    if (now > State::unknown) continue;
    const auto [found, fresh] = known.try_emplace({alike[index], part.basis.assumed, part.required}, view.needs.size());
    if (fresh) view.needs.push_back({{}, std::max(now, wanted)});
    view.needs[found->second].parts.push_back(index);
    if (fresh && first) add_goals(view, before, view.needs.back());
  }
  index_needs(view);
}

void ServiceNeeds::add_goals(const View& view, const application::HostLoss& before, Need& need) {
  const Part& part = view.parts.parts[need.parts.front()];
  const auto add = [&](const model::SurvivalGoal& goal, const std::string& name) {
    if (application::outcome_of_any(view.parts, cluster_.topology, part, goal.losses, before).worst.promised())
      need.goals.emplace_back(&goal, name);
    else
      add_once(missed_, name + " for " + part_name(part));
  };
  for (const model::SurvivalGoal& goal : cluster_.goals.survive)
    if (part.kind == PartKind::quorum && !part.basis.assumed) add(goal, name_of(goal));
  for (const model::SurvivalGoal& goal : cluster_.goals.application)
    if (part.required) add(goal, application_goal_name(goal));
}

void ServiceNeeds::mark(const application::MemberHost& host, int trait) {
  if (host.node) traits_[*host.node].push_back(trait);
  if (host.node) concerned_.nodes[*host.node] = true;
  if (!host.node && host.pool) concerned_.pools[*host.pool] = true;
}

void ServiceNeeds::index_needs(View& view) {
  const application::Application& all = view.parts;
  std::set<const std::vector<application::HostIndex>*> marked;
  for (std::size_t need = 0; need < view.needs.size(); ++need) {
    const Part& part = all.parts[view.needs[need].parts.front()];
    view.touched.add(all, part);
    for (const std::vector<application::HostIndex>* hosts : application::hosts_of(all, part)) {
      if ((moves_freely(part) && hosts == &part.members.groups.front().fixed) || !marked.insert(hosts).second) continue;
      for (const application::HostIndex host : *hosts) mark(all.hosts[host], next_trait_);
      ++next_trait_;
    }
    if (part.basis.coverage != application::Coverage::unknown) continue;
    concerned_.nodes.assign(concerned_.nodes.size(), true);
    concerned_.pools.assign(concerned_.pools.size(), true);
  }
  if (all.links && !view.needs.empty())
    for (const application::HostIndex relay : all.links->relays) mark(all.hosts[relay], next_trait_++);
}

bool ServiceNeeds::concern(model::PlaceIndex place) const {
  const application::Application& all = application();
  const auto is_inside = [&](const application::MemberHost& host) {
    return !host.pool && place_inside(cluster_.topology, host.place, place);
  };
  return !views_.front().needs.empty() &&
         (all.links || !all.maybe_in.empty() || std::ranges::any_of(all.hosts, is_inside) ||
          std::ranges::any_of(all.parts, [](const Part& part) {
            return part.members.unseen > 0 || (part.is_guarded() && !part.checked());
          }));
}

std::vector<model::NodeIndex> ServiceNeeds::sparing_last_tasks(const capacity::Stopped& stopped,
                                                               const std::vector<model::NodeIndex>& nodes) const {
  const View& view = views_.front();
  std::vector<int> spare;
  IndexedVector<model::NodeIndex, std::vector<std::pair<std::size_t, int>>> members(stopped.nodes.size());
  for (const Need& need : view.needs) {
    const Part& part = view.parts.parts[need.parts.front()];
    if (moves_freely(part) || !application::is_determined(view.parts, part)) continue;
    spare.push_back(part.members.up - part.members.needs);
    for (const auto& [host, count] : application::most_on_hosts(view.parts, part)) {
      const std::optional<model::NodeIndex> node = view.parts.hosts[host].node;
      if (node) members[*node].emplace_back(spare.size() - 1, count);
      if (node && stopped.nodes[*node]) spare.back() -= count;
    }
  }
  std::vector<model::NodeIndex> chosen;
  for (const model::NodeIndex node : nodes) {
    if (std::ranges::any_of(members[node], [&](const auto& each) { return spare[each.first] < each.second; })) continue;
    for (const auto& [part, count] : members[node]) spare[part] -= count;
    chosen.push_back(node);
  }
  return chosen;
}

/// Without `broken` it returns at the first part that does not.
bool ServiceNeeds::parts_hold(const View& view, const application::HostLoss& loss, NeedsBroken* broken) const {
  const application::LossEvaluator judge(view.parts, loss);
  for (const std::size_t i : view.touched.by(loss)) {
    const Need& need = view.needs[i];
    const Part& first = view.parts.parts[need.parts.front()];
    const application::Outcome outcome = judge.outcome_of(first);
    if (state_of(outcome) <= need.allowed) continue;
    if (broken == nullptr) return false;
    for (const std::size_t part : need.parts) {
      if (first.kind == PartKind::service && state_of(outcome) == State::recovers)
        add_once(broken->interrupted, view.parts.parts[part].id);
      else if (std::ranges::find(broken->parts, part, &PartAtRisk::part) == broken->parts.end())
        broken->parts.push_back({part, outcome});
    }
  }
  return true;
}

/// Without `broken` it returns at the first goal that does not. A dump has no goals.
bool ServiceNeeds::goals_hold(const application::HostLoss& loss, const capacity::Stopped& stopped,
                              NeedsBroken* broken) {
  for (const model::CapacityGoal* goal : capacity_goals_) {
    if (room_.fits_after(stopped, *goal)) continue;
    if (broken == nullptr) return false;
    broken->goals.push_back("capacity." + goal->level);
  }
  if (cluster_.goals.survive.empty() && cluster_.goals.application.empty()) return true;
  const View& view = views_.front();
  for (const Need& need : view.needs)
    for (const auto& [goal, name] : need.goals) {
      const Part& part = view.parts.parts[need.parts.front()];
      if (application::outcome_of_any(view.parts, cluster_.topology, part, goal->losses, loss).worst.promised())
        continue;
      if (broken == nullptr) return false;
      add_once(broken->goals, name);
    }
  return true;
}

bool ServiceNeeds::parts_hold(const application::HostLoss& loss) const {
  return std::ranges::all_of(views_, [&](const View& view) { return parts_hold(view, loss, nullptr); });
}

bool ServiceNeeds::met(const capacity::Stopped& stopped, bool goals) {
  if (stopped.nodes == before_.nodes && stopped.pools == before_.pools && stopped.places == before_.places) return true;
  Failure failure = failed_;
  for (const model::NodeIndex node : stopped.nodes.indices())
    if (stopped.nodes[node] && !before_.nodes[node]) failure.down[node] = true;
  for (const model::PoolIndex pool : stopped.pools.indices())
    if (stopped.pools[pool] && !before_.pools[pool]) failure.down_pools[pool] = true;
  failure.places = stopped.places;
  std::ranges::sort(failure.places);
  const application::HostLoss loss = loss_of(cluster_, application(), failure);
  return parts_hold(loss) && (!asks_room_ || room_.fits(stopped)) && (!goals || goals_hold(loss, stopped, nullptr));
}

application::HostLoss ServiceNeeds::loss_with(std::span<const model::NodeIndex> nodes) const {
  std::vector<application::Losable> more;
  for (const model::NodeIndex node : nodes)
    if (!before_.nodes[node]) more.push_back({std::nullopt, application::host_of(node)});
  return application::loss_of(application(), more, lost_before_);
}

bool ServiceNeeds::met_without(std::span<const model::NodeIndex> nodes, bool goals) {
  if (std::ranges::all_of(nodes, [&](model::NodeIndex node) { return before_.nodes[node]; })) return true;
  const application::HostLoss loss = loss_with(nodes);
  if (!parts_hold(loss) || (asks_room_ && !room_.fits_also_without(before_, nodes))) return false;
  capacity::Stopped stopped = before_;
  for (const model::NodeIndex node : nodes) stopped.nodes[node] = true;
  return !goals || goals_hold(loss, stopped, nullptr);
}

NeedsBroken ServiceNeeds::broken(const Failure& failure) {
  const capacity::Stopped stopped = without_tasks(failure);
  NeedsBroken result = broken_parts_and_goals(loss_of(cluster_, application(), failure), stopped);
  result.room = asks_room_ && !room_.fits(stopped);
  return result;
}

NeedsBroken ServiceNeeds::broken_without(model::NodeIndex node) {
  capacity::Stopped stopped = before_;
  stopped.nodes[node] = true;
  NeedsBroken result = broken_parts_and_goals(loss_with({&node, 1}), stopped);
  result.room = asks_room_ && !room_.fits_also_without(before_, {&node, 1});
  return result;
}

NeedsBroken ServiceNeeds::broken_parts_and_goals(const application::HostLoss& loss, const capacity::Stopped& stopped) {
  NeedsBroken result;
  for (const View& view : views_) parts_hold(view, loss, &result);
  std::ranges::sort(result.parts, {}, &PartAtRisk::part);
  for (const PartAtRisk& each : result.parts) {
    const Part& part = application().parts[each.part];
    if (each.outcome.state == State::unknown) continue;
    result.traffic = result.traffic || part.kind == PartKind::entry;
    if (part.kind == PartKind::quorum) result.quorums.push_back(part.id);
    if (part.kind == PartKind::service && part.members.total > 1) add_once(result.interrupted, part.id);
  }
  goals_hold(loss, stopped, &result);
  return result;
}

capacity::Stopped without_tasks(const Failure& failure) {
  capacity::Stopped stopped{failure.down, failure.down_pools, failure.places};
  for (const model::NodeIndex node : failure.drained.indices())
    if (failure.drained[node]) stopped.nodes[node] = true;
  for (const model::PoolIndex pool : failure.drained_pools.indices())
    if (failure.drained_pools[pool]) stopped.pools[pool] = true;
  return stopped;
}

}  // namespace planner::failure
