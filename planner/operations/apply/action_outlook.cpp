#include "planner/operations/apply/action_outlook.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/operations/apply/forced_updates.hpp"
#include "planner/operations/changes/harm_words.hpp"

namespace planner::apply {
namespace {

/// A data quorum, tasks that seem to form one, or a service whose tasks must be unsealed.
struct Store {
  std::string id;
  std::vector<std::string> services = {};
  /// The list has the tasks that run, and the members that run directly on a node.
  std::vector<Member> members = {};
};

using application::Part;

/// Docker names a container after its service, its slot or node, and its task.
std::string container_of(const live::RunningService& service, const live::Task& task) {
  return fmt::format("{}.{}.{}", service.name, task.slot > 0 ? std::to_string(task.slot) : task.node, task.id);
}

void add_tasks(const Present& present, const std::string& name, Store& store) {
  const live::RunningService* service = present.swarm.find_service(name);
  if (service == nullptr) return;
  store.services.push_back(name);
  for (const live::Task& task : service->tasks)
    if (is_up(present, task))
      store.members.push_back(
          {store.id, task.node, name, task.id, container_of(*service, task), test_of_member(present, *service)});
}

void add_hosts(const Present& present, const Evaluation& evaluation, const model::DataQuorum& quorum, Store& store) {
  for (const model::OutsideMember& member : quorum.members)
    for (const auto& [id, node] : evaluation.node_with_id)
      if (member.node == node && present.is_ready(id)) store.members.push_back({store.id, id});
}

/// The result refers to `evaluation`.
std::vector<Store> find_stores(const Present& present, const Evaluation& evaluation) {
  const std::vector<model::DataQuorum>& quorums = evaluation.cluster().quorums;
  std::vector<Store> stores;
  for (const model::DataQuorum& quorum : quorums) {
    stores.push_back({quorum.id});
    add_hosts(present, evaluation, quorum, stores.back());
  }
  for (const failure::ServiceMoves& service : evaluation.moves) {
    const Part& part = evaluation.application().parts[service.part];
    if (const std::optional<std::size_t> quorum = part.quorum ? part.quorum : part.uncertainties.suspected) {
      if (!quorums[*quorum].separate) add_tasks(present, service.name, stores[*quorum]);
    } else if (service.sealed && part.members.total > 1) {
      stores.push_back({service.name});
      add_tasks(present, service.name, stores.back());
    }
  }
  return stores;
}

using stops::Harm;
using stops::HarmKind;

struct Step {
  const Present& present;
  const Evaluation& evaluation;
  const Terms& terms;
  const Action& action;
  std::string nodes;  // their names, for messages
};

std::string names_of(const Present& present, const std::set<std::string>& node_ids) {
  std::vector<std::string> names;
  for (const std::string& id : node_ids)
    if (const live::Node* node = present.find_node(id)) names.push_back(live::name_of(*node));
  std::ranges::sort(names);
  return text::enumerate(names);
}

stops::NodeState after_change(stops::NodeState state, const NodeChange& change) {
  for (const model::Availability each :
       {model::Availability::active, model::Availability::pause, model::Availability::drain})
    if (model::name_of(each) == change.availability) state.availability = each;
  if (!change.role.empty()) state.attributes.role = change.role;
  state.attributes.labels = labels_after(std::move(state.attributes.labels), change);
  return state;
}

/// A change is checked as the first step of a migration from the Swarm as it is now.
stops::Outlook check_stop(const Evaluation& evaluation, const Terms& terms, const Action& action) {
  std::vector<model::NodeIndex> nodes;
  for (const auto& [id, node] : evaluation.node_with_id)
    if (action.nodes.contains(id)) nodes.push_back(node);
  if (nodes.empty()) return {};
  if (!action.change) return evaluation.check->outlook_of({nodes});
  const migration::Side now = evaluation.side();
  const migration::Hosts all = migration::match_hosts(now, *terms.spec);
  const auto found = std::ranges::find(all.hosts, std::optional(nodes.front()), &migration::Host::from);
  const auto host = static_cast<std::size_t>(found - all.hosts.begin());
  const stops::SwarmCopy copy(now, now, *terms.spec, all.hosts);
  return stops::StopCheck(copy).outlook_of(
      {.change = stops::Change{host, after_change(copy.state(host), *action.change)}});
}

bool needs_consent(const Harm& harm, const stops::Outlook& found, const Terms& terms) {
  // A member gets its data back from the others, as long as they are tested and keep their majority.
  if (harm.kind == HarmKind::data_unmounted && harm.weight == stops::Weight::remark)
    return terms.allows("unchecked:" + harm.detail) || terms.allows("quorum:" + harm.detail);
  // The last replica says the same, unless the service stops wherever that runs.
  const bool stops_anywhere =
      harm.outcome.cause == application::Cause::server || harm.outcome.cause == application::Cause::partition;
  if (harm.is_outage_of(application::PartKind::service) && !stops_anywhere)
    for (const Harm& other : found.harms)
      if (other.kind == HarmKind::last_replica && other.part->id == harm.part->id) return false;
  // `labels` sees one step of several, and so leaves out the refusals. A quorum must hold at each.
  return harm.weight == stops::Weight::consent ||
         (harm.weight == stops::Weight::refusal && harm.is_outage_of(application::PartKind::quorum));
}

Problem consent_to_update(const failure::ServiceMoves& moves, const std::string& why) {
  const bool is_single = moves.replicas == 1;
  return {"",
          fmt::format("{}. A forced update could move its tasks first, but may interrupt it, because it has {}.", why,
                      is_single ? "no health check" : "neither a health check nor an update delay"),
          is_single ? "Add a health check." : "Add one of them.",
          {"update:" + moves.name}};
}

/// Adds the update that moves the tasks before the drain, or asks for consent to it. Returns true if that spares the
/// last replica of the service.
bool add_forced_update(const Step& step, const stops::Outlook& found, const std::string& name, Outlook& outlook) {
  const failure::ServiceMoves* moves = step.evaluation.moves_of(name);
  const live::RunningService* service = step.present.swarm.find_service(name);
  if (!step.action.moves_first || moves == nullptr || service == nullptr ||
      found.find(HarmKind::data_left, name) != nullptr)
    return false;
  const UpdateRules rules(step.present, step.terms, *service, *moves);
  if (moves->few_restarts && moves->replicas > 1 && (moves->updatable || moves->can_restart()) &&
      moves->requirement != failure::ServiceRequirement::optional && !rules.may_force_for_restarts())
    outlook.risks.push_back(consent_to_update(
        *moves, fmt::format("The restart policy of {} may leave a drained task without a replacement", name)));
  const bool can_spare = found.find(HarmKind::last_replica, name) != nullptr && !step.terms.allows(name) &&
                         rules.could_move_last_replicas();
  if (can_spare && !rules.may_force())
    outlook.risks.push_back(
        consent_to_update(*moves, fmt::format("{} has no running replica outside {}", name, step.nodes)));
  if ((can_spare && rules.may_force()) || rules.moves_to_spare_restarts())
    outlook.moves_first.push_back(rules.update());
  return can_spare;
}

void add_members_to_test(const Step& step, const Store& store, Outlook& outlook) {
  const auto is_stopped = [&](const std::string& service) { return outlook.stopped.contains(service); };
  const auto is_taken = [&](const Member& member) {
    return step.action.nodes.contains(member.node) &&
           (member.service.empty() ? !step.action.change : is_stopped(member.service));
  };
  const auto taken = std::ranges::count_if(store.members, is_taken);
  if (taken == 0 && std::ranges::none_of(store.services, is_stopped)) return;
  if (taken > 1) outlook.takes_several_members = true;
  if (step.terms.allows("unchecked:" + store.id)) return;
  for (const Member& member : store.members) {
    if (is_taken(member)) continue;
    if (member.test != nullptr || step.terms.has_test)
      outlook.others.push_back(member);
    else
      outlook.risks.push_back(
          {"",
           fmt::format("Swarm does not show whether the other members of {} have caught up, so it may stop or lose "
                       "writes without {}.",
                       store.id, step.nodes),
           "Pass --ready COMMAND, with a command that succeeds on a machine once its member has caught up.",
           {"unchecked:" + store.id}});
  }
}

/// The service may run under another name, and so without what the spec declares about it.
void add_absent_services(const Step& step, Outlook& outlook) {
  const migration::Side& spec = *step.terms.spec;
  std::set<std::string> members;
  for (const model::DataQuorum& quorum : spec.cluster.quorums)
    if (!quorum.assumed) members.insert(quorum.services.begin(), quorum.services.end());
  for (const model::Service& service : spec.cluster.services) {
    const std::string name = model::name_in_swarm(spec.cluster, service.name);
    const bool is_declared = members.contains(service.name) || !service.label(model::kDataLabel).empty();
    if (is_declared && step.present.swarm.find_service(name) == nullptr)
      outlook.risks.push_back(
          {"",
           fmt::format("The Swarm has no service {}, so what {} declares about its data has no effect.", name,
                       spec.file),
           "Deploy it, or correct the name of the stack in the spec.",
           {"missing:" + name}});
  }
}

}  // namespace

bool is_up(const Present& present, const Member& member) {
  const live::RunningService* service = present.swarm.find_service(member.service);
  return service != nullptr && std::ranges::any_of(service->tasks, [&](const live::Task& task) {
           return task.id == member.task && is_up(present, task);
         });
}

Outlook find_outlook(const Present& present, const Evaluation& evaluation, const Terms& terms, const Action& action) {
  const stops::Outlook found = check_stop(evaluation, terms, action);
  const Step step{present, evaluation, terms, action, names_of(present, action.nodes)};
  Outlook outlook{.stopped = {found.stopped.begin(), found.stopped.end()}};
  if (found.is_refused())
    outlook.risks.push_back({"",
                             fmt::format("{} cannot be changed, because {}.", step.nodes, changes::why_refused(found)),
                             "Move these services and their data to nodes that stay, or remove them."});
  std::set<std::string> moved;
  for (const std::string& service : found.stopped)
    if (add_forced_update(step, found, service, outlook)) moved.insert(service);
  for (const Harm& harm : found.harms) {
    if (!needs_consent(harm, found, terms) || (harm.kind == HarmKind::last_replica && moved.contains(harm.name)))
      continue;
    changes::HarmWords words = changes::words_of(harm, step.nodes, action.change.has_value());
    outlook.risks.push_back({"", std::move(words.sentence), std::move(words.fix), {std::move(words.allow)}});
  }
  for (const Store& store : find_stores(present, evaluation)) add_members_to_test(step, store, outlook);
  // The target of a migration may have services that are still to be deployed.
  if (terms.spec != nullptr && !action.change && !outlook.stopped.empty()) add_absent_services(step, outlook);
  return outlook;
}

std::vector<Member> members_on(const Present& present, const Evaluation& evaluation, const Terms& terms,
                               const std::set<std::string>& node_ids) {
  std::vector<Member> members;
  for (const Store& store : find_stores(present, evaluation))
    std::ranges::copy_if(store.members, std::back_inserter(members), [&](const Member& member) {
      return member.test != nullptr && node_ids.contains(member.node) && !terms.allows("unchecked:" + store.id);
    });
  return members;
}

}  // namespace planner::apply
