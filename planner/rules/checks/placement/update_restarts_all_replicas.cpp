// Reports services whose update settings stop all replicas before a new one runs.
#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <set>

#include "planner/input/stackfile/read_stack.hpp"
#include "planner/input/stackfile/update_policy.hpp"
#include "planner/input/systems/side_services.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/services/only_replica.hpp"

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

std::vector<text::Finding> check_file(const FileAndLayout& in) {
  if (std::ranges::none_of(in.stack.services, may_stop_all)) return {};
  return all_hints(updated_stack(in, quorums_of(in.stack, in.layout.quorums)), in);
}

std::vector<text::Finding> check_layout(const Facts& facts) {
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

}  // namespace

extern const RulePage page;  // update_restarts_all_replicas.md

extern const Rule rule{
    .name = "update-restarts-all-replicas",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .page = page,
    .check = check_file,
    .also = check_layout,
};

}  // namespace planner::rules::update_restarts_all_replicas
