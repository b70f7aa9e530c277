// Services of a spec that no node may run.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <vector>

#include "planner/analysis/capacity/stack_room.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/service_constraints.hpp"
#include "planner/rules/services/swarm_labels.hpp"
#include "planner/rules/services/without_node.hpp"

namespace planner::rules::service_unplaceable {
namespace {

/// One service for each distinct list of constraints, which alone decides where a service may run.
struct Lists {
  std::vector<model::Service> services;
  std::vector<std::size_t> of;  // by service of the stack
};

Lists different_lists(const stackfile::Stack& stack) {
  Lists lists;
  std::map<std::vector<std::string>, std::size_t> known;
  for (const model::Service& each : stack.services) {
    const auto [found, fresh] = known.emplace(model::values_of(each.constraints), lists.services.size());
    lists.of.push_back(found->second);
    if (fresh) lists.services.push_back({.name = each.name, .constraints = each.constraints});
  }
  return lists;
}

/// label-missing or constraint-never-met reports it.
bool is_reported(const model::Service& service, const capacity::StackRoom& room) {
  if (!unsatisfiable_constraints(service).empty()) return true;
  if (!room.unmet) return false;
  const std::optional<docker::Constraint> constraint = docker::parse_constraint(*service.constraints[*room.unmet]);
  return constraint && constraint->equal && !node_label_key(constraint->key).empty();
}

std::string how_to_meet(const std::string& written) {
  const std::optional<docker::Constraint> constraint = docker::parse_constraint(written);
  if (!constraint || !constraint->equal || constraint->key != "node.hostname")
    return "ask for what a node of the layout has: swarmplan labels prints all labels";
  return fmt::format(
      R"(name a node that exists, or add this one to a zone of the spec: nodes = [{{ hostname = "{}", role = "worker" }}])",
      constraint->value);
}

/// Returns the rooms that the services of a spec would have with on = "manager".
std::vector<capacity::StackRoom> rooms_on_managers(const model::Topology& topology,
                                                   std::vector<model::Service> services) {
  for (model::Service& service : services)
    for (model::Text& constraint : service.constraints)
      if (*constraint == "node.labels.role == worker") constraint = model::Text("node.role == manager");
  return capacity::rooms_of(topology, services);
}

text::Finding finding_of(const model::Service& service, const capacity::StackRoom& room,
                         const capacity::StackRoom& on_managers, bool runs, bool is_agent) {
  const auto because = [&](std::string_view cause, std::string help) {
    return without_node(service, is_agent && room.drained == 0, fmt::format("services.{}: {}", service.name, cause),
                        {.help = std::move(help)});
  };
  if (room.drained > 0 && runs)
    return {.severity = text::Severity::warning,
            .message = {fmt::format("services.{}: {}", service.name, capacity::only_idle_nodes(room)),
                        "what runs there goes on, and is not replaced if it ends"}};
  if (room.drained > 0)
    return because(capacity::only_idle_nodes(room),
                   "change its constraints, or make these nodes active. A spec with workers drains its managers, unless "
                   "[defaults] has managers = { availability = \"active\" }");
  if (room.unmet)
    return because("no node of the Swarm meets " + *service.constraints[*room.unmet],
                   how_to_meet(*service.constraints[*room.unmet]));
  if (on_managers.nodes + on_managers.drained > 0)
    return because(
        "only a manager meets its constraints, but the services of a spec run on workers unless `on` says "
        "otherwise",
        "write on = \"manager\", and managers = { availability = \"active\" } under [defaults]. If it should "
        "run on workers, change `where` or the workers");
  return because("no node of the Swarm meets all of its constraints, though each is met by some",
                 "compare them with what swarmplan labels prints");
}

/// A running Swarm has no spec to change.
std::string fix_in_swarm(const std::string& name, const model::Service& service, const capacity::StackRoom& room) {
  if (room.drained > 0)
    return "change its constraints, or make one of these nodes active: docker node update --availability active NODE";
  if (!room.unmet) return "compare them with what docker node inspect --pretty NODE prints";
  return fmt::format("join a node that meets it, or run docker service update --constraint-rm {} {}",
                     text::shell_word(*service.constraints[*room.unmet]), text::shell_word(name));
}

text::Finding above_nodes(const std::string& name, double limit, const capacity::StackRoom& room) {
  return {.message = {fmt::format("services.{} has a limit of {} CPUs, and the nodes that may run it have {} at most",
                                  name, limit, room.most_cpus),
                      "each rejects its tasks"},
          .help = "a limit of at most the CPUs of a node"};
}

/// In a running Swarm: a paused node keeps its tasks.
bool has_task(const model::Cluster& cluster, std::size_t service) {
  return cluster.live &&
         std::ranges::find(cluster.live->tasks, service, &model::RunningTask::service) != cluster.live->tasks.end();
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (facts.cluster.control != model::Control::centralized || facts.cluster.topology.nodes.empty()) return findings;
  const Lists lists = different_lists(facts.stack);
  const std::vector<capacity::StackRoom> rooms = capacity::rooms_of(facts.cluster.topology, lists.services);
  std::vector<capacity::StackRoom> on_managers;
  Agents agents(facts.cluster);
  for (std::size_t i = 0; i < facts.stack.services.size(); ++i) {
    const model::Service& each = facts.stack.services[i];
    const capacity::StackRoom& room = rooms[lists.of[i]];
    const model::Service& asked = lists.services[lists.of[i]];
    if (each.placeholder || !room.known) continue;
    const double limit = each.limit ? each.limit->cpus.value_or(0) : 0;
    const bool limited = room.nodes > 0 && limit > room.most_cpus;
    if (!limited && (room.nodes > 0 || room.may_grow || is_reported(asked, room))) continue;
    if (on_managers.empty()) on_managers = rooms_on_managers(facts.cluster.topology, lists.services);
    text::Finding finding =
        limited ? above_nodes(each.name, limit, room)
                : finding_of(each, room, on_managers[lists.of[i]], has_task(facts.cluster, i), agents.has(each));
    if (facts.cluster.live && !limited) finding.help = fix_in_swarm(each.name, asked, room);
    finding.where = each.where;
    finding.place = each.name;
    findings.push_back(
        unless_set(any_assumed(each.constraints) || (limited && each.limit->cpus.is_assumed()), std::move(finding)));
  }
  return findings;
}

}  // namespace planner::rules::service_unplaceable
