// A task counts only while it runs. The evaluator also counts one that is starting, so its node is taken as drained.
#include "planner/operations/apply/action_outlook.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "planner/analysis/application/part_words.hpp"
#include "planner/analysis/failure/application_after.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/operations/apply/beyond_tasks.hpp"
#include "planner/operations/apply/forced_updates.hpp"
#include "planner/operations/apply/stores.hpp"
#include "planner/operations/changes/migration_formats.hpp"
#include "planner/operations/ordering/workload.hpp"

namespace planner::apply {
namespace {

using application::Part;
using failure::ServiceMoves;
using failure::ServiceRequirement;

migration::NodeState after_change(migration::NodeState state, const NodeChange& change) {
  for (const model::Availability each :
       {model::Availability::active, model::Availability::pause, model::Availability::drain})
    if (model::name_of(each) == change.availability) state.availability = each;
  if (!change.role.empty()) state.attributes.role = change.role;
  state.attributes.labels = labels_after(std::move(state.attributes.labels), change);
  return state;
}

class OutlookFinder {
 public:
  OutlookFinder(const Present& present, const Evaluation& evaluation, const Terms& terms, const Action& action)
      : present_(present), evaluation_(evaluation), terms_(terms), action_(action) {
    std::vector<std::string> names;
    for (const std::string& id : action.nodes)
      if (const live::Node* node = present.find_node(id)) names.push_back(live::name_of(*node));
    std::ranges::sort(names);
    nodes_ = text::enumerate(names);
  }

  Outlook find() {
    if (action_.change)
      add_effect(*action_.change);
    else
      outlook_.risks = risks_beyond_tasks(present_, evaluation_, terms_, action_.nodes);
    for (const live::RunningService& service : present_.swarm.services)
      if (loses_task(service)) add_service(service);
    for (const Store& store : find_stores(present_, evaluation_)) add_store(store);
    // The target of a migration may have services that are still to be deployed.
    if (terms_.spec != nullptr && !action_.change && !outlook_.stopped.empty()) add_absent_services(*terms_.spec);
    return std::move(outlook_);
  }

 private:
  void add_risk(std::string allow, std::string message, std::string fix) {
    outlook_.risks.push_back({"", std::move(message), std::move(fix), {std::move(allow)}});
  }

  void add_effect(const NodeChange& change);
  bool loses_task(const live::RunningService& service) const;
  application::Outcome outcome_of(const Part& part, const std::vector<std::string>& services) const;
  bool loses_last_replica(const ServiceMoves& moves) const;
  void add_service(const live::RunningService& service);
  bool loses_unmounted_data(const Part& part) const;
  void add_data(const ServiceMoves& moves);
  void add_restarts(const ServiceMoves& moves, const UpdateRules& rules);
  void ask_for_update(const ServiceMoves& moves, const std::string& why);
  void add_store(const Store& store);
  void add_quorum(const Store& store, const Part& part);
  void add_absent_services(const migration::Side& spec);

  const Present& present_;
  const Evaluation& evaluation_;
  const Terms& terms_;
  const Action& action_;
  std::string nodes_;  // their names, for messages
  migration::Effect effect_;
  Outlook outlook_;
};

/// No option accepts what the steps of a migration leave out.
void OutlookFinder::add_effect(const NodeChange& change) {
  const auto node = evaluation_.node_with_id.find(*action_.nodes.begin());
  if (node == evaluation_.node_with_id.end() || present_.swarm.services.empty()) return;
  const migration::Side now = evaluation_.side();
  const migration::Hosts all = migration::match_hosts(now, *terms_.spec);
  const auto found = std::ranges::find(all.hosts, std::optional(node->second), &migration::Host::from);
  const auto host = static_cast<std::size_t>(found - all.hosts.begin());
  const migration::Workload workload(now, *terms_.spec, all);
  effect_ = workload.effect(host, after_change(workload.state(host), change));
  if (effect_.harms_a_part())
    outlook_.risks.push_back({"", fmt::format("{} cannot be changed, because {}.", nodes_, changes::harm_of(effect_)),
                              "Move these services and their data to nodes that stay, or remove them."});
  if (workload.state(host).availability == model::Availability::drain)
    for (const std::string& name : effect_.data)
      add_risk("data:" + name, fmt::format("{} may have left its data on {}.", name, nodes_), "First save that data.");
  for (const std::string& name : effect_.starting_empty)
    add_risk("data:" + name,
             fmt::format("{} waits for the node with its data, and would start empty on {}.", name, nodes_),
             "Bring that node back, or first copy the data.");
  for (const std::string& name : effect_.sealed)
    add_risk(name, fmt::format("A new task of {} may stay sealed.", name),
             "First see that a task on another node serves.");
}

bool OutlookFinder::loses_task(const live::RunningService& service) const {
  const auto is_hit = [&](const live::Task& task) {
    if (!action_.nodes.contains(task.node) || !occupies_node(present_, task)) return false;
    if (!action_.change || action_.drains()) return true;
    const migration::NodeState next =
        after_change({live::attributes_of(*present_.swarm.find_node(task.node))}, *action_.change);
    return !docker::may_run(next.attributes, docker::read_placement(service.constraints).constraints);
  };
  return std::ranges::any_of(service.tasks, is_hit);
}

application::Outcome OutlookFinder::outcome_of(const Part& part, const std::vector<std::string>& services) const {
  std::set<std::string> without_tasks = action_.nodes;
  for (const std::string& name : services)
    for (const live::Task& task : present_.swarm.find_service(name)->tasks)
      if (task.is_live() && !is_up(present_, task)) without_tasks.insert(task.node);
  failure::Failure failure = failure::read_failure(evaluation_.cluster().topology, {}).failure;
  for (const auto& [id, node] : evaluation_.node_with_id) {
    if (without_tasks.contains(id)) failure.drained[node] = true;
    if (action_.nodes.contains(id) && !action_.change) failure.down[node] = true;
  }
  const application::Application& application = evaluation_.application;
  return application::outcome_of(application, part, failure::loss_of(evaluation_.cluster(), application, failure));
}

/// The tasks of the same service in other zones count too.
bool OutlookFinder::loses_last_replica(const ServiceMoves& moves) const {
  if (moves.requirement == ServiceRequirement::optional) return false;
  if (moves.requirement == ServiceRequirement::member && evaluation_.application.parts[moves.part].is_member())
    return false;
  const auto stays_up = [&](const live::Task& task) {
    return is_up(present_, task) && !action_.nodes.contains(task.node);
  };
  return std::ranges::none_of(evaluation_.moves, [&](const ServiceMoves& each) {
    const live::RunningService* service = each.part == moves.part ? present_.swarm.find_service(each.name) : nullptr;
    return service != nullptr && std::ranges::any_of(service->tasks, stays_up);
  });
}

void OutlookFinder::add_service(const live::RunningService& service) {
  const std::string& name = service.name;
  outlook_.stopped.insert(name);
  const ServiceMoves* found = evaluation_.moves_of(name);
  if (found == nullptr || found->requirement == ServiceRequirement::job) {
    add_risk(name, fmt::format("A run of {} on {} would be stopped.", name, nodes_), "Wait until it has ended.");
    return;
  }
  ServiceMoves moves = *found;
  if (std::ranges::count(effect_.data, name) > 0) moves.moves_freely = moves.updatable = false;
  const UpdateRules rules(present_, terms_, service, moves);
  add_data(moves);
  add_restarts(moves, rules);

  const bool is_last = loses_last_replica(moves);
  const bool could_move = action_.moves_first && is_last && !terms_.allows(name) && rules.could_move_last_replicas();
  const std::string why = fmt::format("{} has no running replica outside {}", name, nodes_);
  if (could_move && !rules.may_force())
    ask_for_update(moves, why);
  else if (is_last && !could_move)
    add_risk(name, why + ", so it would be interrupted.", "Give it a replica on another node, if it can have one.");
  if ((could_move && rules.may_force()) || (action_.moves_first && rules.moves_to_spare_restarts()))
    outlook_.moves_first.push_back(rules.update());
}

/// A member gets its data back from the others, as long as they are tested and keep their majority.
bool OutlookFinder::loses_unmounted_data(const Part& part) const {
  if (!part.quorum) return part.service.data.unmounted;
  const model::DataQuorum& quorum = evaluation_.cluster().quorums[*part.quorum];
  return (part.service.data.unmounted || part.keeps_data_in_memory()) &&
         quorum.replication != model::Replication::no_data &&
         (terms_.allows("unchecked:" + quorum.id) || terms_.allows("quorum:" + quorum.id));
}

void OutlookFinder::add_data(const ServiceMoves& moves) {
  if (loses_unmounted_data(evaluation_.application.parts[moves.part]))
    add_risk("data:" + moves.name,
             fmt::format("{} has its data in no mount, so it would lose it with its task on {}.", moves.name, nodes_),
             "Save the data, and mount a volume for it.");
  if (action_.change ? moves.moves_freely : !moves.may_be_misplaced()) return;
  add_risk("data:" + moves.name,
           fmt::format("A task of {} would leave its {} behind on {}.", moves.name,
                       moves.has_data || std::ranges::count(effect_.data, moves.name) > 0 ? "data" : "vote", nodes_),
           action_.change ? "First move it to a node that stays."
                          : "First pin it to its node, so that it waits until the node is back.");
}

void OutlookFinder::add_restarts(const ServiceMoves& moves, const UpdateRules& rules) {
  if (!moves.few_restarts) return;
  if (!moves.updatable && !rules.can_restart()) {
    if (moves.no_restarts)
      add_risk(moves.name, fmt::format("Swarm would not replace the task of {} on {}.", moves.name, nodes_),
               "Give it the restart condition any.");
  } else if (action_.moves_first && moves.replicas > 1 && moves.requirement != ServiceRequirement::optional &&
             !rules.may_force_for_restarts()) {
    ask_for_update(moves,
                   fmt::format("The restart policy of {} may leave a drained task without a replacement", moves.name));
  }
}

void OutlookFinder::ask_for_update(const ServiceMoves& moves, const std::string& why) {
  const bool is_single = moves.replicas == 1;
  add_risk("update:" + moves.name,
           fmt::format("{}. A forced update could move its tasks first, but may interrupt it, because it has {}.", why,
                       is_single ? "no health check" : "neither a health check nor an update delay"),
           is_single ? "Add a health check." : "Add one of them.");
}

void OutlookFinder::add_store(const Store& store) {
  const auto is_stopped = [&](const std::string& service) { return outlook_.stopped.contains(service); };
  const auto is_taken = [&](const Member& member) {
    return action_.nodes.contains(member.node) &&
           (member.service.empty() ? !action_.change : is_stopped(member.service));
  };
  const auto taken = std::ranges::count_if(store.members, is_taken);
  if (taken == 0 && std::ranges::none_of(store.services, is_stopped)) return;
  if (taken > 1) outlook_.takes_several_members = true;
  if (store.part != nullptr) add_quorum(store, *store.part);
  if (terms_.allows("unchecked:" + store.id)) return;
  for (const Member& member : store.members) {
    if (is_taken(member)) continue;
    if (member.test != nullptr || terms_.has_check)
      outlook_.others.push_back(member);
    else
      add_risk("unchecked:" + store.id,
               fmt::format("Swarm does not show whether the other members of {} have caught up, so it may stop or lose "
                           "writes without {}.",
                           store.id, nodes_),
               "Pass --check COMMAND, with a command that succeeds on a machine once its member has caught up.");
  }
}

void OutlookFinder::add_quorum(const Store& store, const Part& part) {
  const application::Outcome outcome = outcome_of(part, store.services);
  const char* fix = "Start its other members first.";
  if (outcome.left < part.members.needs)
    add_risk("quorum:" + store.id,
             fmt::format("Without {}, {} would keep {} of its {} members, and it needs {}.", nodes_, store.id,
                         outcome.left, part.members.total, part.members.needs),
             fix);
  else if (!outcome.promised() && outcome.cause != application::Cause::no_managers)
    add_risk("quorum:" + store.id,
             fmt::format("Without {}, {} may stop: {}.", nodes_, store.id, application::why_it_stops({&part, outcome})),
             "This shows what would keep it up: swarmplan report --live");
  else if (part.basis.assumed && outcome.left - part.members.unseen < part.members.needs)
    add_risk("unseen:" + store.id,
             fmt::format("Without {}, {} needs a member that its settings name, and that does not run in this Swarm.",
                         nodes_, store.id),
             "If that member runs elsewhere, declare the quorum with all its members under [quorums] in the spec.");
}

/// The service may run under another name, and so without what the spec declares about it.
void OutlookFinder::add_absent_services(const migration::Side& spec) {
  std::set<std::string> members;
  for (const model::DataQuorum& quorum : spec.cluster.quorums)
    if (!quorum.assumed) members.insert(quorum.services.begin(), quorum.services.end());
  for (const model::Service& service : spec.cluster.services) {
    const std::string name = model::name_in_swarm(spec.cluster, service.name);
    const bool is_declared = members.contains(service.name) || !service.label(model::kDataLabel).empty();
    if (is_declared && present_.swarm.find_service(name) == nullptr)
      add_risk("missing:" + name,
               fmt::format("The Swarm has no service {}, so what {} declares about its data has no effect.", name,
                           spec.file),
               "Deploy it, or correct the name of the stack in the spec.");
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
  return OutlookFinder(present, evaluation, terms, action).find();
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
