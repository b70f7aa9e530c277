// Puts joins, labels, changes of roles, drains and leaves in order.
#include "planner/operations/ordering/migration.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "planner/analysis/migration/drained_managers.hpp"
#include "planner/analysis/migration/resized.hpp"
#include "planner/base/docker/constraint.hpp"

namespace planner::migration {
namespace {

constexpr int kHarmful = 3;  // A worker with this disturbance() is never promoted temporarily.

using stops::NodeState;

bool has_tasks(const model::Service& service) {
  return !service.placeholder && !model::is_run_once(service) && (service.is_global() || service.count() > 0);
}

bool has_tasks(const Side& layout) {
  return std::ranges::any_of(layout.stack.services, [](const model::Service& service) { return has_tasks(service); });
}

/// Applies each step to a copy of the Swarm, and asks the check of --apply about the next one. If the start has no
/// services, those of the target stand in.
class StepList {
 public:
  /// `unsafe` lists the role changes that would harm the application. If there are any, all managers that are up keep
  /// their role.
  StepList(const Side& from, const Side& to, std::vector<HeldBack> unsafe)
      : from_(from),
        to_(to),
        result_{match_hosts(from, to)},
        copy_(has_tasks(from) ? from : to, from, to, result_.all.hosts),
        check_(copy_),
        target_(to.cluster.topology),
        standard_(roles::safety_baseline_of(result_.all.machines)) {
    for (const model::PoolIndex pool : to.cluster.topology.pools.indices())
      for (const auto& [key, value] : target_.of(pool).attributes.labels) keys_.insert(key);
    add_stage(roles::members_before(result_.all.machines));
    result_.now = result_.stages.front();
    result_.now.fatal = roles::fatal_domains(result_.all.at_start, result_.now.members);
    result_.held_back = std::move(unsafe);
  }

  Migration finish() {
    std::vector<roles::RoleChange> changes = order_changes();
    const std::size_t lost = std::min(changes.size(), result_.stages.front().members.lost.size());
    if (!result_.held_back.empty()) changes.resize(lost);
    for (std::size_t i = 0; i < lost; ++i) add_role_change(changes[i], false);
    for (std::size_t host = 0; host < hosts().size(); ++host)
      if (must_join(host, changes))
        add_join(host);
      else if (has_just_joined(host))
        add_harmless_label(host);
    for (std::size_t i = lost; i < changes.size(); ++i)
      add_role_change(changes[i], changes[i].promote != result_.all.machines[changes[i].machine].after);
    std::vector<std::size_t> losing_tasks;
    for (std::size_t host = 0; host < hosts().size(); ++host)
      if (!hosts()[host].scaled && !keeps_old_role(host, changes) && !add_harmless_label(host))
        losing_tasks.push_back(host);
    // A load balancer ends last, because one of the other nodes may be about to replace it.
    std::stable_partition(losing_tasks.begin(), losing_tasks.end(), [&](std::size_t host) {
      return docker::label_of(copy_.state(host).attributes.labels, "role") != "loadbalancer";
    });
    for (const std::size_t host : losing_tasks) add_task_stopping_steps(host);
    if (copy_.has_deployed_services()) result_.moves = check_.moves();
    result_.resized = resized_hosts(hosts(), from_, to_);
    if (to_.dump == nullptr && !chooses_roles(to_.cluster))
      result_.why_drained =
          why_managers_drain(task_hosts_of(from_.cluster.topology), task_hosts_of(to_.cluster.topology));
    result_.notes = notes_on(result_, from_, to_, has_tasks(from_) || has_tasks(to_));
    return std::move(result_);
  }

 private:
  const std::vector<Host>& hosts() const { return result_.all.hosts; }

  stops::Outlook outlook_of(std::size_t host, const NodeState& next) const {
    return check_.outlook_of({.change = stops::Change{host, next}});
  }

  bool keeps_old_role(std::size_t host, const std::vector<roles::RoleChange>& changes) const {
    const roles::Machine& machine = result_.all.machines[host];
    return machine.before != machine.after && std::ranges::count(changes, host, &roles::RoleChange::machine) == 0;
  }

  NodeState with_role(std::size_t host, bool manager) const {
    NodeState state = copy_.state(host);
    state.attributes.role = manager ? "manager" : "worker";
    return state;
  }

  /// Ranks how much a temporary promotion of the host would disturb. Among equivalent nodes the search promotes the
  /// first, so the hosts are sorted by this rank.
  int disturbance(std::size_t host) const {
    if (!result_.all.machines[host].spare) return 0;
    const stops::Outlook outlook = outlook_of(host, with_role(host, true));
    if (outlook.is_refused() || outlook.has(stops::HarmKind::data_left)) return kHarmful;
    if (!outlook.stopped.empty()) return 2;
    const Host& named = hosts()[host];
    const model::Topology& topology = (named.to ? to_ : from_).cluster.topology;
    return model::role_of(topology, named.to ? *named.to : *named.from) == model::Role::loadbalancer ? 1 : 0;
  }

  /// A lost manager keeps its role if no role has to change.
  std::vector<roles::RoleChange> order_changes() {
    const std::vector<roles::Machine>& all = result_.all.machines;
    if (std::ranges::all_of(all, [](const roles::Machine& machine) { return machine.before == machine.after; }))
      return {};
    std::vector<std::pair<int, std::size_t>> ranked;
    for (std::size_t host = 0; host < all.size(); ++host) ranked.emplace_back(disturbance(host), host);
    std::ranges::sort(ranked);
    std::vector<roles::Machine> machines;
    for (const auto& [rank, host] : ranked) {
      machines.push_back(all[host]);
      if (rank == kHarmful) machines.back().spare = false;
    }
    roles::RoleOrder order = roles::order_roles(machines, roles::Detours::allowed);
    for (roles::RoleChange& change : order.changes) change.machine = ranked[change.machine].second;
    result_.proved = order.proved;
    return std::move(order.changes);
  }

  bool must_join(std::size_t host, const std::vector<roles::RoleChange>& changes) const {
    return !hosts()[host].from || (hosts()[host].down && result_.all.machines[host].after && !changes.empty());
  }

  /// An interrupted migration leaves such a node, which must take tasks before the roles change, as after its join.
  bool has_just_joined(std::size_t host) const {
    const NodeState& state = copy_.state(host);
    return !hosts()[host].down && !result_.all.machines[host].before && state.attributes.labels.empty() &&
           state.availability == model::Availability::drain;
  }

  void add_stage(roles::Members members) {
    std::vector<int> fatal = roles::fatal_domains(result_.all.machines, members);
    std::vector<int> exposed = roles::exposed_domains(fatal, standard_);
    const bool too_few = members.size() < standard_.least;
    result_.stages.push_back({std::move(members), std::move(fatal), std::move(exposed), too_few});
  }

  void add(MigrationStep step, NodeState next) {
    step.outlook = outlook_of(step.host, next);
    take(std::move(step), std::move(next));
  }

  void take(MigrationStep step, NodeState next) {
    step.stage = result_.stages.size() - 1;
    copy_.apply(step.host, std::move(next), step.outlook.stopped);
    result_.steps.push_back(std::move(step));
  }

  void add_role_change(const roles::RoleChange& change, bool temporary) {
    roles::Members members = result_.stages.back().members;
    roles::change_role(members, change);
    add_stage(std::move(members));
    add({.action = change.promote ? Action::promote : Action::demote, .host = change.machine, .temporary = temporary},
        with_role(change.machine, change.promote));
  }

  void add_join(std::size_t host) {
    NodeState joined = target_.of(*hosts()[host].to);
    joined.attributes.role = "worker";
    MigrationStep label{.action = Action::label, .host = host, .add = joined.attributes.labels};
    if (hosts()[host].down || joined.availability != model::Availability::drain)
      label.availability = joined.availability;
    add({.action = Action::join, .host = host}, copy_.state(host));
    add_if_safe(std::move(label), std::move(joined));
    joined_.insert(host);
  }

  /// Returns the step that gives a node of both layouts its labels, and the node's state after it. Keeps labels whose
  /// keys the target gives to no node, and those whose value a spec cannot state.
  std::pair<MigrationStep, NodeState> relabelling(std::size_t host) const {
    const NodeState wanted = target_.of(*hosts()[host].to);
    NodeState next = copy_.state(host);
    MigrationStep step{.action = Action::label, .host = host};
    model::Labels labels = wanted.attributes.labels;
    for (const auto& label : labels)
      if (!std::ranges::binary_search(next.attributes.labels, label)) step.add.push_back(label);
    for (const auto& label : next.attributes.labels) {
      if (std::ranges::count(labels, label.first, &model::Labels::value_type::first) > 0) continue;
      if (keys_.contains(label.first) && docker::is_label_value(label.second))
        step.remove.push_back(label.first);
      else
        labels.push_back(label);
    }
    std::ranges::sort(labels);
    next.attributes.labels = std::move(labels);
    if (!hosts()[host].down && wanted.availability != next.availability)
      step.availability = next.availability = wanted.availability;
    return {std::move(step), std::move(next)};
  }

  static bool changes_node(const MigrationStep& step) {
    return !step.add.empty() || !step.remove.empty() || step.availability;
  }

  /// Returns false if the node has to give up tasks or clients.
  bool add_harmless_label(std::size_t host) {
    if (!hosts()[host].to) return false;
    if (joined_.contains(host)) return true;
    auto [step, next] = relabelling(host);
    if (!changes_node(step)) return true;
    if (step.availability == model::Availability::drain) return false;
    const stops::Outlook outlook = outlook_of(host, next);
    if (!outlook.stopped.empty() || outlook.has(stops::HarmKind::address)) return false;
    add_if_safe(std::move(step), std::move(next));
    return true;
  }

  /// Returns false if the step is held back.
  bool add_if_safe(MigrationStep step, NodeState next) {
    step.outlook = outlook_of(step.host, next);
    const bool safe = !step.outlook.is_refused();
    if (safe)
      take(std::move(step), std::move(next));
    else
      result_.held_back.push_back({step.host, step.action, std::move(step.outlook)});
    return safe;
  }

  void add_task_stopping_steps(std::size_t host) {
    const std::optional<model::NodeIndex> to = hosts()[host].to;
    NodeState drained = copy_.state(host);
    const bool drains = std::exchange(drained.availability, model::Availability::drain) != model::Availability::drain &&
                        (!to || target_.of(*to).availability == model::Availability::drain);
    if (drains && !add_if_safe({.action = Action::drain, .host = host}, drained)) return;
    if (!to) {
      add_if_safe({.action = Action::leave, .host = host}, std::move(drained));
      return;
    }
    if (auto [step, next] = relabelling(host); changes_node(step)) add_if_safe(std::move(step), std::move(next));
  }

  const Side& from_;
  const Side& to_;
  Migration result_;
  stops::SwarmCopy copy_;
  stops::StopCheck check_;
  stops::NodeStates target_;
  roles::SafetyBaseline standard_;
  std::set<std::string> keys_;  // The set has the keys of all labels in the target.
  std::set<std::size_t> joined_;
};

}  // namespace

std::string_view name_of(Action action) {
  constexpr std::array<std::string_view, 6> names{"join", "label", "promote", "demote", "drain", "leave"};
  return names[static_cast<std::size_t>(action)];
}

int Migration::exposed_states() const { return static_cast<int>(std::ranges::count_if(stages, &Stage::is_exposed)); }

Migration plan_migration(const Side& from, const Side& to) {
  Migration all = StepList(from, to, {}).finish();
  std::vector<HeldBack> unsafe;
  for (const MigrationStep& step : all.steps)
    if (step.changes_role() && step.outlook.is_refused()) unsafe.push_back({step.host, step.action, step.outlook});
  return unsafe.empty() ? std::move(all) : StepList(from, to, std::move(unsafe)).finish();
}

}  // namespace planner::migration
