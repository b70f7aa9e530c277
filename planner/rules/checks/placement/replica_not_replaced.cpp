// Restart policies that leave a slot empty when its node is lost.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/analysis/application/part_hazards.hpp"
#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/input/stackfile/update_policy.hpp"
#include "planner/input/systems/side_services.hpp"
#include "planner/rules/quorum_members.hpp"

namespace planner::rules::replica_not_replaced {
namespace {

/// A spec must not have both keys.
std::string how_to_restart_always(const model::Service& service, const stackfile::StackFile& stack) {
  const bool is_in_spec = !stack.services_table.empty() && service.restart_condition().where.file == 0;
  return fmt::format("{}; give a service that runs once the label swarmplan.once=true",
                     is_in_spec ? "change restart to \"always\", or restart_policy.condition to any if it has that key"
                                : "set restart_policy.condition to any");
}

std::optional<text::Finding> never_replaced(const model::Service& service, const stackfile::StackFile& stack) {
  if (service.mode != "replicated" || service.replicas.value_or(1) < 2) return {};
  if (service.restart_condition() != "none") return {};
  return text::Finding{
      .message = {fmt::format("services.{} has {} replicas and condition none", service.name, *service.replicas),
                  "Swarm does not replace a replica whose node is lost or drained, and its slot stays empty"},
      .where = service.restart_condition().where,
      .help = how_to_restart_always(service, stack),
      .bearing = {.kind = text::Bearing::Kind::condition,
                  .clause = "you replace the lost tasks of {} yourself",
                  .amount = application::kAmountOfAttempts + 1}};
}

bool may_be_helper(const model::Service& service) {
  return stackfile::may_end_well(service) && service.count() == 1 && catalogue::product_served(service) == nullptr &&
         std::ranges::none_of(service.labels,
                              [](const model::Pair& each) { return each.name->starts_with("traefik."); });
}

/// Most processes exit with code 0 on SIGTERM, which is no failure.
std::optional<text::Finding> lost_at_reboot(const model::Service& service, const model::ServiceRole& role,
                                            const stackfile::StackFile& stack) {
  if ((service.mode != "replicated" && service.mode != "global")) return {};
  if (service.restart_condition() != "on-failure" || role.optional == model::Optional::job) return {};
  return text::Finding{
      .severity = may_be_helper(service) ? text::Severity::info : text::Severity::warning,
      .message = {fmt::format("services.{} restarts only on failure", service.name),
                  "most programs exit with code 0 when their node reboots, and Swarm then does not start them again"},
      .where = service.restart_condition().where,
      .help = how_to_restart_always(service, stack)};
}

std::optional<text::Finding> given_up(const model::Service& service) {
  if (service.mode != "replicated" || !service.restart || service.restart->max_attempts == 0) return {};
  const model::Text& window = service.restart->window;
  if (window.is_given() && docker::parse_docker_duration(*window) != 0.0) return {};
  if (service.restart_condition() == "none") return {};
  return text::Finding{.message = {fmt::format("services.{} is restarted at most {}", service.name,
                                               *service.restart->max_attempts == 1
                                                   ? std::string("once")
                                                   : fmt::format("{} times", *service.restart->max_attempts)),
                                   "a drained or lost node uses up an attempt too, and after the last one the replica "
                                   "stays down until you update the service"},
                       .where = service.restart->max_attempts.where,
                       .help = "remove max_attempts, or set it to 0 for no limit",
                       .bearing = {.kind = text::Bearing::Kind::condition,
                                   .clause = std::string(application::kAttemptsAreLeft),
                                   .amount = application::kAmountOfAttempts}};
}

/// The roles say which services are jobs, as they do for the verdict. Only on-failure needs that answer.
std::vector<model::ServiceRole> side_roles_of(const stackfile::StackFile& stack) {
  std::vector<model::ServiceRole> roles(stack.services.size());
  if (std::ranges::none_of(stack.services, [](const auto& each) { return each.restart_condition() == "on-failure"; }))
    return roles;
  for (std::size_t i = 0; i < roles.size(); ++i) roles[i].store = systems::is_store(stack.services[i]);
  systems::mark_side_services(named_services(stack), roles);
  return roles;
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::set<std::string> awaited;  // In a converted stack, these have the label.
  for (const model::Service& service : in.stack.services)
    for (const model::Text& name : service.awaited) awaited.insert(*name);
  const std::vector<model::ServiceRole> roles = side_roles_of(in.stack);
  std::vector<text::Finding> findings;
  for (std::size_t i = 0; i < roles.size(); ++i) {
    const model::Service& service = in.stack.services[i];
    if (service.replicas.value_or(1) == 0 || model::is_run_once(service) || awaited.contains(service.name)) continue;
    for (std::optional<text::Finding> finding :
         {never_replaced(service, in.stack), lost_at_reboot(service, roles[i], in.stack), given_up(service)}) {
      if (!finding) continue;
      finding->severity = std::min(finding->severity, text::Severity::warning);
      finding->place = service.name;
      findings.push_back(std::move(*finding));
    }
  }
  return findings;
}

}  // namespace planner::rules::replica_not_replaced
