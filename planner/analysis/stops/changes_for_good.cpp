// Finds the harms of a change of one node for good. Swarm stops a task at once if its node is drained or no longer
// meets its constraints.
//
// A task that Swarm can replace is evaluated in the copy of the Swarm as it is at that step, with the new nodes. A task
// cannot be replaced if it has local data, votes in a quorum, or must be unsealed by hand as Vault must. Such a task is
// evaluated in the Swarm of the start, and each node on which it has stopped counts as lost from then on.
#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/application/client_paths.hpp"
#include "planner/analysis/application/part_data.hpp"
#include "planner/analysis/geodns/dns_in_verdict.hpp"
#include "planner/analysis/geodns/dns_zone.hpp"
#include "planner/analysis/stops/stop_check.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"

namespace planner::stops {
namespace {

using application::Cause;
using application::Part;
using application::PartKind;
using application::PartOutcome;
using application::RestartBlocker;

bool is_drained(const NodeState& node) { return node.availability == model::Availability::drain; }

bool may_run(const ServiceTasks& service, const NodeState& node) {
  return !is_drained(node) && docker::may_run(node.attributes, service.constraints);
}

bool is_balancer(const NodeState& node) { return docker::label_of(node.attributes.labels, "role") == "loadbalancer"; }

/// A node that met the constraints before may have the data, even if it was drained or down.
bool becomes_eligible(const ServiceTasks& service, const NodeState& before, const NodeState& next,
                      const migration::Host& host) {
  return may_run(service, next) && !may_run(service, before) &&
         (!host.from || !docker::may_run(before.attributes, service.constraints));
}

/// Returns whether a task that stops cannot be replaced by one that starts on another node.
bool is_irreplaceable(const Part& part, bool is_sealed) {
  if (!part.checked()) return false;
  if (part.kind == PartKind::quorum)
    return std::ranges::any_of(part.members.groups,
                               [](const auto& each) { return !each.services.empty() && !each.restarts_on; });
  if (part.service.restart_blocker == RestartBlocker::global) return is_sealed || part.service.data.may_stay_behind();
  return part.service.restart_blocker != RestartBlocker::none;
}

/// Returns the clause that describes the local data of this service, or an empty string.
std::string local_data_of(const std::string& service, const application::Application& application,
                          const stackfile::Stack& stack) {
  for (const Part& part : application.parts)
    if (part.kind == PartKind::service && part.service.restart_blocker == RestartBlocker::data &&
        part.optional == model::Optional::no && stackfile::deployed_name(stack.name, part.id) == service)
      return part.service.data.what;
  return "";
}

}  // namespace

const StopCheck::SharedApplication& StopCheck::target() const {
  if (target_ == nullptr)
    target_ = std::make_shared<const application::Application>(
        geodns::find_application(copy_->to().cluster, copy_->to().stack));
  return target_;
}

bool StopCheck::loses_task(const ServiceTasks& service, const Change& change) const {
  const NodeState& before = copy_->state(change.host);
  if (is_drained(before) || may_run(service, change.next)) return false;
  if (!is_seen(service)) return service.moves && may_run(service, before);
  return std::ranges::count(*service.seen, copy_->node_of(change.host), &SeenTask::node) > 0;
}

/// Returns where to evaluate the part, and its loss of this host together with those of the earlier steps.
std::pair<StopCheck::SharedApplication, application::HostLoss> StopCheck::loss_for_good(std::size_t index,
                                                                                        std::size_t host) const {
  const Part& part = application().parts[index];
  const std::vector<const ServiceTasks*> services = services_.of_part(index);
  const application::HostRuns here = runs_of(copy_->node_of(host));
  const bool counts_seen_members = part.kind == PartKind::quorum && !copy_->has_changed();
  if (!is_irreplaceable(part, services.front()->moves->is_surely_sealed) && !counts_seen_members)
    return {copy_->application(), {{}, application::united(copy_->drained(), here)}};
  application::HostRuns lost = copy_->host(host).from ? here : application::HostRuns();
  for (const ServiceTasks* service : services)
    if (const application::HostRuns* earlier = copy_->stopped_on(service->name))
      lost = application::united(lost, *earlier);
  return {parts_.shared(), {{}, lost}};
}

void StopCheck::add_moved_service(const ServiceTasks& service, std::size_t host, Outlook& outlook) const {
  const model::NodeIndex node = copy_->node_of(host);
  if (!service.moves) return add_stopped_task(service, parts_.shared(), {&node, 1}, true, outlook);
  if (service.quorum) {
    const auto [application, loss] = loss_for_good(*service.quorum, host);
    add_quorum(application, *service.quorum, loss, true, outlook);
  }
  const auto [application, loss] = loss_for_good(service.moves->part, host);
  add_stopped_task(service, application, {&node, 1}, true, outlook);
  const Part& part = application->parts[service.moves->part];
  const PartOutcome hit{&part, application::outcome_of(*application, part, loss)};
  if (service.service->listed) {  // A list of tasks shows no volumes, but the target may have the same service.
    const std::string data = local_data_of(service.name, *target(), copy_->to().stack);
    if (!data.empty() && is_seen(service) && hit.outcome.left == 0)
      return outlook.add({.kind = HarmKind::data_in_target,
                          .weight = Weight::refusal,
                          .name = service.name,
                          .detail = fmt::format("{} says that {}", copy_->to().file, data)});
    if (application::may_leave_data(part)) return;
  }
  if (hit.outcome.promised() || hit.outcome.cause == Cause::no_managers) return;
  if (!part.is_member() || forbids_change(hit)) add_outage(application, hit, true, outlook);
}

/// The service may now run on one more node. One that has only one eligible node by chance does not count as pinned.
/// While its tasks all wait for their node, the user may decide to give that data up.
void StopCheck::add_new_node(const ServiceTasks& service, Outlook& outlook) const {
  const Part& part = application().parts[service.moves->part];
  if (!part.service.pinned || part.service.restarts_empty || service.service->listed ||
      !application::may_leave_data(part))
    return;
  const bool is_pinned = std::ranges::any_of(service.service->constraints, stackfile::picks_nodes) &&
                         part.optional < model::Optional::declared;
  const Weight weight = !is_pinned ? Weight::remark : part.members.up > 0 ? Weight::refusal : Weight::consent;
  outlook.add({HarmKind::node_lacks_data, weight, service.name});
}

/// A target without load balancers wants no ingress. All new nodes join before the first drain, so the edges and DNS
/// are at their weakest in the target.
void StopCheck::add_balancer(std::size_t host, Outlook& outlook) const {
  outlook.add({HarmKind::address, Weight::consent, copy_->host(host).name});
  if (model::count_roles(copy_->to().cluster.topology).loadbalancer == 0) return;
  const SharedApplication& now = copy_->application();
  const Part& entry = *application::find_part(*now, PartKind::entry);
  Part alone = entry;
  alone.dependencies.includes.clear();  // The proxies are parts of their own.
  const application::HostLoss loss{{}, application::united(copy_->drained(), runs_of(copy_->node_of(host)))};
  if (const application::Outcome outcome = application::outcome_of(*now, alone, loss); outcome.stops())
    add_outage(now, {&entry, outcome}, true, outlook);
  // The user can still repair this in the spec, or may run the edges and DNS without swarmplan.
  const Part& last = *application::find_part(*target(), PartKind::entry);
  const application::Outcome clients = last.client_paths ? last.client_paths->after({}) : application::Outcome();
  if (clients.edges > 0)
    outlook.add({HarmKind::outage, Weight::consent, last.id, shared_part(target(), last), clients});
  if (!last.checked() && last.hindered())
    outlook.add({HarmKind::outage,
                 Weight::consent,
                 last.id,
                 shared_part(target(), last),
                 {application::State::stops, Cause::already}});
}

/// Adds what depends on the machine although it runs no task: the data of tasks that have waited since an earlier
/// drain, network storage, and the members of quorums that run outside the Swarm.
void StopCheck::add_leaving(std::size_t host, Outlook& outlook) const {
  const model::NodeIndex node = *copy_->host(host).from;
  const model::Cluster& start = copy_->from().cluster;
  for (const ServiceTasks& service : services_.all()) {
    if (!copy_->was_idle(host) || !copy_->has_deployed_services() || !service.moves || service.service->listed)
      continue;
    const Part& part = application().parts[service.moves->part];
    if (part.members.up >= part.members.total || !application::may_leave_data(part)) continue;
    if (service.constraints.empty() || !docker::may_run(copy_->state(host).attributes, service.constraints)) continue;
    const Weight weight = service.moves->global                        ? Weight::consent  // No task of it waits.
                          : part.optional >= model::Optional::declared ? Weight::remark
                                                                       : Weight::refusal;
    outlook.add({HarmKind::node_has_data, weight, service.name});
  }
  const application::HostLoss loss{runs_of(copy_->node_of(host)), runs_of(copy_->node_of(host))};
  const auto is_served = [&](const application::Group& group) {
    return application::count_in(group.servers, loss.down) > 0;
  };
  for (const Part& part : application().parts)
    if (std::ranges::any_of(part.members.groups, is_served))
      if (const PartOutcome hit{&part, application::outcome_of(application(), part, loss)}; !hit.outcome.promised())
        add_outage(parts_.shared(), hit, true, outlook);
  if (start.dns && is_drained(copy_->state(host)) && std::ranges::count(geodns::own_servers(start), node) > 0)
    outlook.add({.kind = HarmKind::address, .name = copy_->host(host).name, .detail = "name server"});
  for (const model::DataQuorum& quorum : start.quorums)
    if (std::ranges::count(quorum.members, std::optional(node), &model::OutsideMember::node) > 0)
      outlook.add({HarmKind::member_leaves, Weight::refusal, quorum.id});
}

Outlook StopCheck::outlook_for_good(const Change& change) const {
  const migration::Host& host = copy_->host(change.host);
  const NodeState& before = copy_->state(change.host);
  Outlook outlook;
  for (const ServiceTasks& service : services_.all()) {
    if (loses_task(service, change)) add_moved_service(service, change.host, outlook);
    if (service.moves && copy_->has_deployed_services() && becomes_eligible(service, before, change.next, host))
      add_new_node(service, outlook);
  }
  if (is_balancer(before) && !is_drained(before) && (is_drained(change.next) || !is_balancer(change.next)))
    add_balancer(change.host, outlook);
  const bool leaves_next = is_drained(change.next) && !host.to && change.next.attributes.role == before.attributes.role;
  if (leaves_next && !host.down) add_leaving(change.host, outlook);
  // It has stopped serving before this migration, but its address may pass to a stranger.
  if (leaves_next && is_balancer(before) && copy_->was_idle(change.host))
    outlook.add({HarmKind::address, Weight::remark, host.name});
  return outlook;
}

}  // namespace planner::stops
