// Updates that never end, or that stop a service.
#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <set>

#include "planner/analysis/capacity/capacity_words.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/read_stack.hpp"
#include "planner/input/stackfile/update_policy.hpp"
#include "planner/input/systems/side_services.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/only_replica.hpp"
#include "planner/rules/services/service_constraints.hpp"

namespace planner::rules::start_first_blocked {
namespace {

const model::PortMapping* node_port(const model::Service& service) {
  const auto found =
      std::ranges::find_if(service.ports, [](const model::PortMapping& p) { return p.is_host() && p.published; });
  return found == service.ports.end() ? nullptr : &*found;
}

/// How many of its tasks a node accepts; 0: any number.
std::int64_t most_on_a_node(const model::Service& service) {
  if (node_port(service) != nullptr) return 1;
  return service.mode == "replicated" ? service.max_per_node.value_or(0) : 0;
}

/// Whether nodes that hold all tasks always have a place for one more: 3 replicas, 2 a node, need 2 nodes with 4
/// places.
bool has_room(const model::Service& service) {
  const std::int64_t most = most_on_a_node(service);
  return service.mode == "replicated" && service.replicas.value_or(1) > 0 && service.replicas.value_or(1) % most != 0;
}

text::Statement message_of(const model::Service& service) {
  const model::PortMapping* port = node_port(service);
  if (port == nullptr)
    return {fmt::format(
                "services.{} allows {} on a node and updates start-first", service.name,
                text::counted(static_cast<int>(std::min<std::int64_t>(*service.max_per_node, 1'000'000)), "replica")),
            "the old task counts until it has stopped, so the update waits unless a node has room for one more"};
  return {
      fmt::format("services.{} publishes port {} in host mode and updates start-first", service.name, *port->published),
      service.mode == "global" ? "the new task needs the port that the old one still uses, and the update waits forever"
                               : "a new task waits for a node where that port is free"};
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  const bool on_layout = in.judged != nullptr && (in.swarm_judged || in.judged->capacity);
  for (std::size_t i = 0; i < in.stack.services.size(); ++i) {
    const model::Service& service = in.stack.services[i];
    if (service.update_order() != "start-first" || most_on_a_node(service) <= 0) continue;
    if (on_layout && in.judged->rooms[i].known) continue;  // start-first-deadlock judges the layout
    if (in.swarm_judged && in.layout.topology.labels_unknown && !is_pinned(service)) continue;  // or a table
    if (has_room(service)) continue;
    findings.push_back({.severity = text::Severity::warning,
                        .message = message_of(service),
                        .where = service.update_order().where,
                        .place = service.name,
                        .help = "set update_config.order to stop-first, or keep more nodes than replicas"});
  }
  return findings;
}

}  // namespace planner::rules::start_first_blocked

namespace planner::rules::start_first_deadlock {
namespace {

std::string reason(const capacity::Bottleneck& bottleneck) {
  if (bottleneck.global) return "no node that runs it has room for the new task next to the old one";
  if (bottleneck.kind == capacity::Shortage::Kind::alone)
    return fmt::format("counting the task that an update starts first, {}", capacity::bottleneck_words(bottleneck));
  return fmt::format("with one more task, {}", capacity::bottleneck_words(bottleneck));
}

}  // namespace

std::vector<text::Finding> check(const JudgedStack& judged) {
  std::vector<text::Finding> findings;
  for (const capacity::UpdateStuck& stuck : judged.capacity.stuck) {
    const model::Service& service = judged.stack.services[stuck.service];
    const std::string when = stuck.lost.empty() ? "" : fmt::format("after the loss of {} ", stuck.lost);
    findings.push_back(
        {.severity = stuck.lost.empty() ? text::Severity::error : text::Severity::warning,
         .message = {fmt::format("{}an update of {} never ends", when, service.name), reason(stuck.bottleneck)},
         .where = service.where,
         .place = service.name,
         .help = fmt::format(
             "{}{}",
             !service.as_written ? "set update.order = \"stop-first\"" : "set update_config.order to stop-first",
             stuck.bottleneck.global ? "" : ", or make room for one more task")});
  }
  return findings;
}

}  // namespace planner::rules::start_first_deadlock

namespace planner::rules::update_of_job {

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  for (const model::Service& service : facts.cluster.services) {
    if (!service.is_job() || !service.compose_keys) continue;
    const bool has_update = service.compose_keys->written.contains("deploy.update_config");
    const bool has_rollback = service.compose_keys->written.contains("deploy.rollback_config");
    if (!has_update && !has_rollback) continue;
    findings.push_back({.severity = text::Severity::warning,
                        .message = {fmt::format("{} is a job and has {}", service.name,
                                                !has_rollback ? "`update`"
                                                : !has_update ? "`rollback`"
                                                              : "`update` and `rollback`"),
                                    "no engine updates a job, so swarmplan leaves that out of the stack"},
                        .where = service.where,
                        .place = service.name,
                        .help = "remove it: Swarm runs a new version of a job from the start"});
  }
  return findings;
}

}  // namespace planner::rules::update_of_job

namespace planner::rules::update_restarts_all_replicas {
namespace {

bool updates_several_at_once(const model::Service& service) {
  return service.update && service.update->parallelism.value_or(1) != 1;
}

bool is_single_without_order(const model::Service& service) {
  return !service.is_global() && service.count() == 1 && leaves_update_order_open(service);
}

/// The plan chooses stop-first for such a service, although it has no data that a second task could harm.
bool gets_order_from_plan(const model::Service& service) {
  const auto may_write = [](const model::Mount& mount) { return mount.type != "tmpfs" && !*mount.read_only; };
  const bool is_web = !service.ports.empty() || systems::asks_for_requests(service, "traefik");
  return is_web && !service.as_written && !service.update && !service.is_global() && service.count() == 1 &&
         std::ranges::none_of(service.volumes, may_write);
}

/// Most stacks have no such service, and their quorums and roles take long to find.
bool may_stop_all(const model::Service& service) {
  return updates_several_at_once(service) || is_single_without_order(service);
}

text::Finding hint_on_parallelism(const UpdatedStack& stack, const UpdatedService& each) {
  const std::string tasks = each.tasks ? fmt::format("all {} tasks", *each.tasks) : "all tasks";
  std::string help = "set " + each.setting("parallelism", "1");
  if (!each.waits()) help += ", and " + each.setting("delay", "more than a task needs to start");
  return stack.hint(each, each.policy_position(),
                    fmt::format("services.{} updates {} with a parallelism of {}, which stops {} at once: the "
                                "service is down until a new one is ready",
                                each.service.name, each.may_start_first() ? "without a health check and" : "stop-first",
                                each.parallelism(), tasks),
                    std::move(help));
}

std::vector<text::Finding> hints_on_parallelism(const UpdatedStack& stack) {
  // Quorum members have a rule of their own, and the per-zone copies of a service share one hint.
  std::set<std::string_view> covered;
  for (const model::DataQuorum& quorum : stack.quorums) covered.insert(quorum.services.begin(), quorum.services.end());
  std::vector<text::Finding> findings;
  for (const UpdatedService& each : stack.services) {
    const bool has_several = !each.tasks || *each.tasks > 1;
    const bool keeps_old_tasks = each.may_start_first() && stackfile::has_health_check(each.service);
    if (!has_several || !each.matters() || keeps_old_tasks || !each.replaces_all_at_once()) continue;
    if (covered.insert(each.service.declared_name()).second) findings.push_back(hint_on_parallelism(stack, each));
  }
  return findings;
}

std::vector<text::Finding> all_hints(const UpdatedStack& stack, const FileAndLayout& in) {
  std::vector<text::Finding> findings = hints_on_parallelism(stack);
  std::ranges::move(hints_on_only_replicas(stack, in, leaves_update_order_open), std::back_inserter(findings));
  return findings;
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  if (std::ranges::none_of(in.stack.services, may_stop_all)) return {};
  return all_hints(updated_stack(in, quorums_of(in.stack, in.layout.quorums)), in);
}

std::vector<text::Finding> check(const Facts& facts) {
  // Docker fills in the defaults, so a running Swarm does not show whether the user has set up updates.
  const auto is_single = [](const auto& each) { return is_single_without_order(each) || gets_order_from_plan(each); };
  const bool has_single = !facts.cluster.live && std::ranges::any_of(facts.stack.services, is_single);
  if (!has_single && std::ranges::none_of(facts.stack.services, updates_several_at_once)) return {};
  const UpdatedStack stack = updated_stack(facts);
  if (!has_single || stack.services.empty()) return hints_on_parallelism(stack);
  const stackfile::StackFile file = stackfile::read_stack(facts.stack.tree, facts.file);
  const FileAndLayout in{file, nullptr, facts.cluster, {&file, 1}};
  std::vector<text::Finding> findings = all_hints(stack, in);
  for (text::Finding& hint : hints_on_only_replicas(stack, in, gets_order_from_plan))
    findings.push_back(std::move(hint));
  return findings;
}

}  // namespace planner::rules::update_restarts_all_replicas
