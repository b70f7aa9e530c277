#include "planner/operations/ordering/workload.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "planner/analysis/application/find_parts.hpp"
#include "planner/analysis/application/member_hosts.hpp"
#include "planner/analysis/application/part_data.hpp"
#include "planner/analysis/application/part_words.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"

namespace planner::migration {
namespace {

using application::Cause;
using application::Part;
using application::PartKind;
using application::PartOutcome;
using application::RestartBlocker;
using application::State;

bool has_tasks(const model::Service& service) {
  return !service.placeholder && !model::is_run_once(service) && (service.is_global() || service.count() > 0);
}

bool allows(const std::vector<docker::Constraint>& constraints, const NodeState& node) {
  return node.availability != model::Availability::drain && docker::may_run(node.attributes, constraints);
}

/// Returns whether the change makes the node newly eligible. A node that met the constraints before may have the data,
/// even if it was drained or down.
bool becomes_eligible(const std::vector<docker::Constraint>& constraints, const NodeState& before,
                      const NodeState& next, const Host& host) {
  return allows(constraints, next) && !allows(constraints, before) &&
         (!host.from || !docker::may_run(before.attributes, constraints));
}

/// Returns whether a task that stops cannot be replaced by one that starts on another node.
bool is_irreplaceable(const Part& part, bool sealed) {
  if (!part.checked()) return false;
  if (part.kind == PartKind::quorum)
    return std::ranges::any_of(part.members.groups,
                               [](const auto& each) { return !each.services.empty() && !each.restarts_on; });
  if (part.service.restart_blocker == RestartBlocker::global) return sealed || part.service.data.may_stay_behind();
  return part.kind == PartKind::service && part.service.restart_blocker != RestartBlocker::none;
}

/// Returns whether the outcome forbids the step. As in `simulate`, a tool counts only if it is certain to stop. So does
/// a member of a quorum that survives, because its node never comes back. The order of role changes keeps the quorum of
/// the managers, and --apply avoids using up restart attempts.
bool holds_back(const PartOutcome& hit) {
  const Part& part = *hit.part;
  if (hit.outcome.cause == Cause::no_managers || hit.outcome.cause == Cause::attempts) return false;
  if (part.required) return hit.outcome.stops();
  const bool wanted = part.optional == model::Optional::no || part.optional == model::Optional::tool;
  return wanted && hit.outcome.state == State::stops;
}

std::string clause_of(const PartOutcome& hit, const std::string& name) {
  const Part& part = *hit.part;
  const application::Outcome& outcome = hit.outcome;
  if (outcome.state == State::unknown)
    return fmt::format("it is unknown whether {} works: {}", name, application::why_it_stops(hit));
  if (part.kind == PartKind::quorum && outcome.cause == Cause::too_few)
    return fmt::format("{} {} keep only {} of its {} members and needs {}", name,
                       outcome.by_choice() ? "might" : "would", outcome.left, part.members.total, part.members.needs);
  return fmt::format("{} {} stop: {}", name, outcome.by_choice() ? "may" : "would", application::why_it_stops(hit));
}

void add_part_outcome(const PartOutcome& hit, const std::string& name, Effect& effect) {
  if (hit.outcome.promised() || hit.outcome.cause == Cause::no_managers) return;
  const bool forbids_step = holds_back(hit);
  const bool stranded = forbids_step && hit.outcome.cause == Cause::pinned && !hit.outcome.by_choice();
  std::vector<std::string>& list = stranded ? effect.stranded : forbids_step ? effect.stops : effect.cautions;
  std::string words = stranded ? name : clause_of(hit, name);
  if (std::ranges::find(list, words) == list.end()) list.push_back(std::move(words));
  effect.may_be_spared =
      effect.may_be_spared || (forbids_step && hit.outcome.by_choice() && hit.outcome.cause != Cause::free_capacity);
}

}  // namespace

Workload::Workload(const Side& from, const Side& to, const Hosts& hosts)
    : from_(from),
      to_(to),
      base_(std::ranges::any_of(from.stack.services, has_tasks) ? from : to),
      hosts_(hosts.hosts),
      swarm_(base_, from, to, hosts.hosts) {
  const NodeStates start(from.cluster.topology);
  for (const Host& host : hosts.hosts) {
    nodes_.push_back(host.from ? start.of(*host.from) : NodeState{});
    if (host.down) nodes_.back().availability = model::Availability::drain;
  }
  start_ = &base_ == &from ? application::find_parts(from.cluster, from.stack) : now();
  add_services();
  if (&base_ == &from) add_tasks(hosts);
  if (std::ranges::any_of(base_.stack.services, &model::Service::listed)) learn_data_of_target();
}

void Workload::add_services() {
  const model::Cluster& cluster = base_.cluster;
  std::set<std::string_view> sealed;
  for (std::size_t i = 0; i < cluster.roles.size(); ++i)
    if (cluster.roles[i].sealed == model::Sealed::yes) sealed.insert(cluster.services[i].declared_name());
  std::map<std::string_view, std::size_t> part_of_service;
  std::map<std::size_t, std::size_t> part_of_quorum;
  for (std::size_t i = 0; i < start_.parts.size(); ++i) {
    const Part& part = start_.parts[i];
    if (part.kind == PartKind::service) part_of_service.emplace(part.id, i);
    if (part.kind == PartKind::quorum) part_of_quorum.emplace(*part.quorum, i);
    if (is_irreplaceable(part, sealed.contains(part.id))) lost_.try_emplace(i);
  }
  for (const model::Service& service : base_.stack.services) {
    if (!has_tasks(service)) continue;
    TrackedService running{stackfile::deployed_name(base_.stack.name, service.name), &service,
                           part_of_service.at(service.declared_name())};
    if (const Part& part = start_.parts[running.part]; part.is_member())
      running.quorum = part_of_quorum.at(*part.quorum);
    running.constraints = docker::read_placement(service.constraints).constraints;
    services_.push_back(std::move(running));
  }
}

/// A list of tasks shows no volumes, but the target may have the same services.
void Workload::learn_data_of_target() {
  std::map<std::string, std::string> data;
  for (const Part& part : application::find_parts(to_.cluster, to_.stack).parts)
    if (part.kind == PartKind::service && part.service.restart_blocker == RestartBlocker::data &&
        part.optional == model::Optional::no)
      data.emplace(stackfile::deployed_name(to_.stack.name, part.id), part.service.data.what);
  for (TrackedService& running : services_)
    if (running.service->listed && data.contains(running.name)) running.data_in_target = data.at(running.name);
}

void Workload::add_tasks(const Hosts& hosts) {
  const model::Cluster& cluster = from_.cluster;
  if (!cluster.live || !cluster.live->shows_tasks) return;
  std::map<model::NodeIndex, std::size_t> host_of;
  for (std::size_t i = 0; i < hosts.hosts.size(); ++i)
    if (hosts.hosts[i].from) host_of.emplace(*hosts.hosts[i].from, i);
  std::map<std::string, std::set<std::size_t>> seen;
  for (const model::RunningTask& task : cluster.live->tasks)
    seen[cluster.services[task.service].name].insert(host_of.at(task.node));
  for (TrackedService& running : services_) running.seen = seen[running.name];
}

bool Workload::stops(const TrackedService& running, std::size_t host, const NodeState& next) const {
  if (running.seen && !running.seen->contains(host)) return false;
  return allows(running.constraints, nodes_[host]) && !allows(running.constraints, next);
}

const application::Application& Workload::now() const {
  if (!now_) now_ = application::find_parts(swarm_.with(nodes_), base_.stack, application::Placed::anew);
  return *now_;
}

application::HostRuns Workload::runs_of(std::size_t host) const {
  const application::HostIndex index = application::host_of(swarm_.node_of(host));
  return {{index, index + 1}};
}

/// Returns what happens to the part if the host loses its tasks, in addition to the losses of earlier steps.
PartOutcome Workload::outcome_after_loss(std::size_t part, std::size_t host) const {
  const auto lost = lost_.find(part);
  const bool at_start = lost != lost_.end();
  const application::Application& application = at_start ? start_ : now();
  const application::HostRuns& before = at_start ? lost->second : drained_;
  const bool is_there = !at_start || hosts_[host].from;
  const application::HostLoss loss{{}, is_there ? application::united(before, runs_of(host)) : before};
  return {&application.parts[part], application::outcome_of(application, application.parts[part], loss)};
}

void Workload::add_service(const TrackedService& running, std::size_t host, Effect& effect) const {
  effect.stopped.push_back(running.name);
  if (running.quorum) {
    const PartOutcome quorum = outcome_after_loss(*running.quorum, host);
    add_part_outcome(quorum, quorum.part->id, effect);
  }
  const PartOutcome hit = outcome_after_loss(running.part, host);
  const Part& part = *hit.part;
  if (!running.data_in_target.empty() && running.seen && hit.outcome.left == 0) {
    effect.stops.push_back(
        fmt::format("{} would lose its data: {} says that {}", running.name, to_.file, running.data_in_target));
    return;
  }
  if (hit.outcome.cause == Cause::settings && part.required && part.uncertainties.if_restarted)
    effect.sealed.push_back(running.name);
  const bool leaves_data = application::may_leave_data(part);
  if (leaves_data) effect.data.push_back(running.name);
  if (!leaves_data && !part.is_member() && !running.service->is_global() && part.members.total == 1 &&
      part.is_guarded())
    effect.single.push_back(running.name);
  if (part.is_member() && !holds_back(hit)) return;    // The outcome of its quorum covers a member.
  if (running.service->listed && leaves_data) return;  // A task list shows nothing else about the service.
  add_part_outcome(hit, stackfile::deployed_name(base_.stack.name, part.id), effect);
}

/// Records that the service may now run on one more node. A service that has only one eligible node by chance does not
/// count as pinned.
void Workload::add_eligible_node(const TrackedService& running, Effect& effect) const {
  const Part& part = start_.parts[running.part];
  if (&base_ != &from_ || !part.service.pinned || part.service.restarts_empty || running.service->listed ||
      !application::may_leave_data(part))
    return;
  const bool pinned = std::ranges::any_of(running.service->constraints, stackfile::picks_nodes);
  if (pinned && part.optional < model::Optional::declared)
    (part.members.up > 0 ? effect.unpinned : effect.starting_empty).push_back(running.name);
  if (!pinned || part.members.up == 0 || part.optional >= model::Optional::declared)
    effect.cautions.push_back(fmt::format("{} may then start on this node without its data", running.name));
}

void Workload::add_quorums_of_host(std::size_t host, Effect& effect) const {
  for (const model::DataQuorum& quorum : from_.cluster.quorums)
    if (std::ranges::count(quorum.members, hosts_[host].from, &model::OutsideMember::node) > 0)
      effect.quorums.push_back(quorum.id);
}

/// A target without load balancers wants no entry. The proxies are parts of their own.
void Workload::add_entry(std::size_t host, Effect& effect) const {
  if (model::count_roles(to_.cluster.topology).loadbalancer == 0) return;
  if (docker::label_of(nodes_[host].attributes.labels, "role") != "loadbalancer") return;
  Part entry = *application::find_part(now(), PartKind::entry);
  entry.dependencies.includes.clear();
  const application::HostLoss loss{{}, application::united(drained_, runs_of(host))};
  if (const PartOutcome hit{&entry, application::outcome_of(now(), entry, loss)}; hit.outcome.stops())
    add_part_outcome(hit, application::part_name(entry), effect);
}

/// A node that was drained earlier still has the data of the tasks that wait for it.
void Workload::add_waiting_data(std::size_t host, Effect& effect) const {
  const model::Topology& start = from_.cluster.topology;
  const model::Pool& pool = start.pools[start.nodes[*hosts_[host].from].pool];
  if (&base_ != &from_ || pool.availability != model::Availability::drain) return;
  for (const TrackedService& running : services_) {
    const Part& part = start_.parts[running.part];
    if (part.members.up >= part.members.total || running.service->listed || !application::may_leave_data(part))
      continue;
    if (running.constraints.empty() || !docker::may_run(nodes_[host].attributes, running.constraints)) continue;
    if (running.service->is_global())  // No task of it waits.
      effect.data.push_back(running.name);
    else
      (part.optional >= model::Optional::declared ? effect.cautions : effect.stops)
          .push_back(fmt::format("a task of {} waits for a node, and its data may be on this one", running.name));
  }
}

/// Adds the parts that stop when the machine is switched off, although none of their tasks is on it.
void Workload::add_storage_users(std::size_t host, Effect& effect) const {
  const application::HostLoss loss{runs_of(host), runs_of(host)};
  const auto is_served = [&](const application::Group& group) {
    return application::count_in(group.servers, loss.down) > 0;
  };
  for (const Part& part : start_.parts) {
    if (std::ranges::none_of(part.members.groups, is_served)) continue;
    const bool of_service = part.kind == PartKind::service;
    add_part_outcome({&part, application::outcome_of(start_, part, loss)},
                     of_service ? stackfile::deployed_name(base_.stack.name, part.id) : part.id, effect);
  }
}

Effect Workload::effect(std::size_t host, const NodeState& next) const {
  Effect effect;
  for (const TrackedService& running : services_) {
    if (stops(running, host, next)) add_service(running, host, effect);
    if (becomes_eligible(running.constraints, nodes_[host], next, hosts_[host])) add_eligible_node(running, effect);
  }
  if (next.availability != model::Availability::drain) return effect;
  if (nodes_[host].availability != model::Availability::drain) add_entry(host, effect);
  if (hosts_[host].to || hosts_[host].down || next.attributes.role != nodes_[host].attributes.role) return effect;
  add_waiting_data(host, effect);  // The host leaves next.
  add_storage_users(host, effect);
  add_quorums_of_host(host, effect);
  return effect;
}

void Workload::apply(std::size_t host, NodeState next) {
  const auto lose = [&](std::size_t part) {
    if (const auto lost = lost_.find(part); lost != lost_.end() && hosts_[host].from)
      lost->second = application::united(lost->second, runs_of(host));
  };
  for (TrackedService& running : services_) {
    if (!stops(running, host, next)) continue;
    running.seen.reset();
    lose(running.part);
    if (running.quorum) lose(*running.quorum);
    if (now_ && !running.service->listed && application::may_leave_data(now_->parts[running.part]))
      keeping_data_.insert(running.name);
  }
  if (next.availability == model::Availability::drain && next.attributes.role == nodes_[host].attributes.role) {
    drained_ = application::united(drained_, runs_of(host));
  } else {
    now_.reset();
    drained_.clear();
  }
  nodes_[host] = std::move(next);
}

std::vector<failure::ServiceMoves> Workload::moves() const {
  if (&base_ != &from_) return {};
  std::vector<failure::ServiceMoves> all = failure::find_service_moves(from_.cluster, from_.stack, start_);
  for (failure::ServiceMoves& service : all) {
    service.pin = failure::Pin::none;  // No node comes back.
    if (keeping_data_.contains(stackfile::deployed_name(from_.stack.name, service.name)))
      service.moves_freely = service.interchangeable = service.updatable = service.starts_first = false;
  }
  return all;
}

}  // namespace planner::migration
