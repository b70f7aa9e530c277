// This file has the harms that both kinds of stop share, and the stop for a while.
#include "planner/analysis/stops/stop_check.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "planner/analysis/application/find_parts.hpp"
#include "planner/analysis/application/part_data.hpp"
#include "planner/analysis/drift/match_nodes.hpp"
#include "planner/analysis/failure/application_after.hpp"
#include "planner/analysis/geodns/dns_in_verdict.hpp"
#include "planner/input/live/live_cluster.hpp"

namespace planner::stops {
namespace {

using application::Cause;
using application::Part;
using application::PartKind;
using application::PartOutcome;
using application::State;

failure::Failure as_it_is(const model::Cluster& cluster) { return failure::read_failure(cluster.topology, {}).failure; }

failure::Failure without_cuts(failure::Failure failure) {
  failure.cuts.clear();
  return failure;
}

bool is_among(std::span<const model::NodeIndex> nodes, model::NodeIndex node) {
  return std::ranges::find(nodes, node) != nodes.end();
}

/// The interruption of a service is weighed as its last replica, because a forced update may avoid it. Where tasks only
/// seem to form a cluster, the test of its members decides.
Weight weight_of(const PartOutcome& hit, bool for_good) {
  const Part& part = *hit.part;
  if (for_good && forbids_change(hit)) return Weight::refusal;
  if (part.kind == PartKind::quorum && !part.uncertainties.suspected) return Weight::consent;
  if (part.kind == PartKind::entry && hit.outcome.state != State::unknown) return Weight::consent;
  return !for_good && hit.outcome.stops() ? Weight::consent : Weight::remark;
}

}  // namespace

/// As in `simulate`, a tool counts only if it is certain to stop. So does a member of a quorum that survives, because
/// its node never comes back. The order of role changes keeps the quorum of the managers, and --apply avoids using up
/// restart attempts.
bool forbids_change(const PartOutcome& hit) {
  const Part& part = *hit.part;
  if (hit.outcome.cause == Cause::no_managers || hit.outcome.cause == Cause::attempts) return false;
  if (part.required) return hit.outcome.stops();
  const bool is_wanted = part.optional == model::Optional::no || part.optional == model::Optional::tool;
  return is_wanted && hit.outcome.state == State::stops;
}

StopCheck::StopCheck(const migration::Side& layout, const failure::Failure& before, const migration::Side* spec)
    : layout_(layout),
      before_(without_cuts(before)),
      parts_(layout.cluster, geodns::find_application(layout.cluster, layout.stack), before_),
      services_(layout, application()) {
  if (spec != nullptr && layout.dump != nullptr) add_spec(*spec);
}

StopCheck::StopCheck(const migration::Side& layout, const migration::Side* spec)
    : StopCheck(layout, as_it_is(layout.cluster), spec) {}

/// A change switches off no machine that has work, so links play no part. The edges and DNS change with the layout.
StopCheck::StopCheck(const SwarmCopy& copy)
    : layout_(copy.start()),
      before_(as_it_is(layout_.cluster)),
      parts_(
          layout_.cluster,
          copy.has_deployed_services() ? application::find_parts(layout_.cluster, layout_.stack) : *copy.application(),
          before_),
      services_(layout_, application()),
      copy_(&copy) {}

/// A node of the spec counts as it is in the running Swarm, and as down if it is missing there.
void StopCheck::add_spec(const migration::Side& spec) {
  const live::Swarm& swarm = *layout_.dump;
  const std::map<std::string, model::NodeIndex> by_id = live::nodes_by_id(swarm, layout_.cluster.topology);
  const drift::MatchedNodes matched = drift::match_nodes(spec.cluster.topology, swarm);
  failure::Failure now = as_it_is(spec.cluster);
  for (const model::NodeIndex node : matched.absent) now.down[node] = true;
  std::map<model::NodeIndex, model::NodeIndex> nodes;
  for (const drift::RunningNode& match : matched.running) {
    const live::Node& node = swarm.nodes[match.number];
    if (!match.node || !by_id.contains(node.id)) continue;
    nodes.emplace(by_id.at(node.id), *match.node);
    now.down[*match.node] = live::is_down(node);
    now.drained[*match.node] = node.availability == "drain";
  }
  spec_.emplace(
      Spec{spec.cluster,
           {spec.cluster, geodns::find_application(spec.cluster, spec.stack), now, GuardedParts::Scope::beyond_tasks},
           std::move(nodes)});
}

application::HostLoss StopCheck::Spec::loss_with(std::span<const model::NodeIndex> running) const {
  std::vector<model::NodeIndex> own;
  for (const model::NodeIndex node : running)
    if (const auto found = nodes.find(node); found != nodes.end()) own.push_back(found->second);
  return parts.loss_with(own);
}

void StopCheck::expect_moves() {
  const model::Cluster& cluster = layout_.cluster;
  if (moved_ || !cluster.live || !cluster.live->shows_tasks) return;
  moved_.emplace(cluster, failure::find_application(cluster, layout_.stack, application::Placed::anew), before_,
                 GuardedParts::Scope::movable);
}

Reserves& StopCheck::reserves() const {
  if (!reserves_) reserves_.emplace(layout_, parts_, before_);
  return *reserves_;
}

std::vector<failure::ServiceMoves> StopCheck::moves() const {
  std::vector<failure::ServiceMoves> all;
  for (const ServiceTasks& service : services_.all())
    if (service.moves) all.push_back(*service.moves);
  return all;
}

/// Once a step has stopped one of its tasks, nobody knows where they run.
bool StopCheck::is_seen(const ServiceTasks& service) const {
  return service.seen && (copy_ == nullptr || copy_->stopped_on(service.name) == nullptr);
}

void StopCheck::add_outage(const SharedApplication& application, const PartOutcome& hit, bool for_good,
                           Outlook& outlook) const {
  const Part& part = *hit.part;
  const bool is_service = part.kind == PartKind::service;
  outlook.add({HarmKind::outage, weight_of(hit, for_good),
               is_service ? stackfile::deployed_name(layout_.stack.name, part.id) : part.id,
               shared_part(application, part), hit.outcome});
}

/// Adds the harm to a quorum that loses a member, also if it is in doubt already. The evaluator counts a member that is
/// still starting, so its node is taken as drained. That state passes, so it does not rule out a change.
void StopCheck::add_quorum(const SharedApplication& application, std::size_t index, application::HostLoss loss,
                           bool for_good, Outlook& outlook) const {
  const Part& part = application->parts[index];
  if (const PartOutcome hit{&part, application::outcome_of(*application, part, loss)}; for_good && forbids_change(hit))
    return add_outage(application, hit, true, outlook);
  for (const ServiceTasks* service : services_.of_part(index))
    for (const SeenTask& task : is_seen(*service) ? *service->seen : std::vector<SeenTask>())
      if (task.is_starting) loss.without_tasks = application::united(loss.without_tasks, runs_of(task.node));
  const application::Outcome outcome = application::outcome_of(*application, part, loss);
  // On the copy, the loss has all earlier drains, which did not happen at the same moment.
  const bool pauses = outcome.left < part.members.needs && application == parts_.shared();
  if (pauses || (!outcome.promised() && outcome.cause != Cause::no_managers))
    add_outage(application, {&part, outcome}, false, outlook);
  else if (part.basis.assumed && !part.uncertainties.suspected && part.members.unseen > 0 &&
           outcome.left - part.members.unseen < part.members.needs)
    outlook.add({HarmKind::unseen_member, Weight::consent, part.id, shared_part(application, part)});
}

/// The tasks of the same service in other zones count too. The quorum answers for its members.
bool StopCheck::loses_last_replica(const ServiceTasks& service, std::span<const model::NodeIndex> nodes) const {
  const failure::ServiceMoves& moves = *service.moves;
  const Part& part = application().parts[moves.part];
  if (moves.requirement == failure::ServiceRequirement::optional) return false;
  if (moves.requirement == failure::ServiceRequirement::member && part.is_member()) return false;
  const std::vector<const ServiceTasks*> siblings = services_.of_part(moves.part);
  if (!std::ranges::all_of(siblings, [&](const ServiceTasks* each) { return is_seen(*each); }))
    return part.members.total == 1 && !moves.global;
  const auto stays_up = [&](const SeenTask& task) { return task.is_up && !is_among(nodes, task.node); };
  return std::ranges::none_of(siblings,
                              [&](const ServiceTasks* each) { return std::ranges::any_of(*each->seen, stays_up); });
}

/// Adds what the service loses with its tasks on these nodes, whether or not the application goes on.
void StopCheck::add_stopped_task(const ServiceTasks& service, const SharedApplication& application,
                                 std::span<const model::NodeIndex> nodes, bool for_good, Outlook& outlook) const {
  outlook.stopped.push_back(service.name);
  if (service.is_job()) {
    if (is_seen(service)) outlook.add({HarmKind::job, Weight::consent, service.name});
    return;
  }
  const failure::ServiceMoves& moves = *service.moves;
  const Part& part = application->parts[moves.part];
  const auto add = [&](HarmKind kind, Weight weight, std::string detail = "") {
    outlook.add({kind, weight, service.name, shared_part(application, part), {}, std::move(detail)});
  };
  if (!part.quorum && part.service.data.unmounted) add(HarmKind::data_unmounted, Weight::consent);
  if (part.quorum && (part.service.data.unmounted || part.keeps_data_in_memory()) &&
      layout_.cluster.quorums[*part.quorum].replication != model::Replication::no_data)
    add(HarmKind::data_unmounted, Weight::remark, layout_.cluster.quorums[*part.quorum].id);
  const bool has_data = moves.has_data || (for_good && application::may_leave_data(part));
  if (for_good ? has_data || !moves.moves_freely : moves.may_be_misplaced())
    add(HarmKind::data_left, Weight::consent, has_data ? "data" : "vote");
  if (moves.no_restarts && !moves.updatable && !moves.can_restart()) add(HarmKind::not_replaced, Weight::consent);
  if (loses_last_replica(service, nodes)) add(HarmKind::last_replica, Weight::consent);
}

/// Both views of the tasks have the same hosts, so the loss holds for both.
application::HostLoss StopCheck::loss_of(const Stop& stop) const {
  return stop.failure != nullptr ? failure::loss_of(layout_.cluster, application(), *stop.failure)
                                 : parts_.loss_with(stop.nodes);
}

capacity::Stopped StopCheck::stopped_by(const Stop& stop) const {
  if (stop.failure != nullptr) return without_tasks(*stop.failure);
  capacity::Stopped stopped = reserves().before();
  for (const model::NodeIndex node : stop.nodes) stopped.nodes[node] = true;
  return stopped;
}

bool StopCheck::has_room(const Stop& stop) const {
  return stop.failure != nullptr ? reserves().has_room(stopped_by(stop)) : reserves().has_room_without(stop.nodes);
}

bool StopCheck::spares_application(const Stop& stop, bool goals) const {
  const application::HostLoss loss = loss_of(stop);
  if (!parts_.outages(loss, 1).empty() || (moved_ && !moved_->outages(loss, 1).empty())) return false;
  if (spec_ && !spec_->parts.outages(spec_->loss_with(stop.nodes), 1).empty()) return false;
  if (!has_room(stop)) return false;
  return !goals || !reserves().has_goals() || reserves().missed_goals(loss, stopped_by(stop), true).empty();
}

Outlook StopCheck::outlook_for_a_while(const Stop& stop) const {
  Outlook outlook;
  const auto add_outages = [&](const GuardedParts& parts, const application::HostLoss& loss, bool with_managers) {
    if (const std::optional<PartOutcome> managers = with_managers ? parts.lost_managers(loss) : std::nullopt)
      add_outage(parts.shared(), *managers, false, outlook);
    for (const PartOutcome& hit : parts.outages(loss)) add_outage(parts.shared(), hit, false, outlook);
  };
  const application::HostLoss loss = loss_of(stop);
  std::set<std::size_t> quorums;
  for (const ServiceTasks* service : services_.seen_on(stop.nodes)) {
    add_stopped_task(*service, parts_.shared(), stop.nodes, false, outlook);
    if (service->quorum) quorums.insert(*service->quorum);
  }
  for (std::size_t i = 0; i < application().parts.size() && application().parts[i].kind <= PartKind::quorum; ++i) {
    const Part& part = application().parts[i];
    const auto is_stopped = [&](const model::OutsideMember& each) {
      return each.node && is_among(stop.nodes, *each.node);
    };
    if (quorums.contains(i) ||
        (part.quorum && std::ranges::any_of(layout_.cluster.quorums[*part.quorum].members, is_stopped)))
      add_quorum(parts_.shared(), i, loss, false, outlook);
  }
  add_outages(parts_, loss, true);
  if (moved_) add_outages(*moved_, loss, false);
  // Without links, the spec knows less about the managers than the running Swarm does.
  if (spec_) add_outages(spec_->parts, spec_->loss_with(stop.nodes), !spec_->cluster.links.empty());
  if (!has_room(stop)) outlook.add({HarmKind::no_room});
  if (reserves().has_goals())
    for (const std::string& goal : reserves().missed_goals(loss, stopped_by(stop), false))
      outlook.add({HarmKind::missed_goal, Weight::remark, goal});
  return outlook;
}

Outlook StopCheck::outlook_of(const Stop& stop) const {
  return stop.change ? outlook_for_good(*stop.change) : outlook_for_a_while(stop);
}

}  // namespace planner::stops
