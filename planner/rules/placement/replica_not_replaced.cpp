// Restart policies that leave a slot empty when its node is lost.
#include <fmt/format.h>

#include <algorithm>

#include "planner/rules/rule.hpp"

namespace planner::rules::replica_not_replaced {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    deploy:
      replicas: 3
      restart_policy: { condition: none }
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    deploy:
      replicas: 3
      restart_policy: { condition: any }
)"}};

std::optional<text::Finding> never_replaced(const stackfile::StackFileService& service) {
  if (service.mode != "replicated" || service.replicas.value_or(1) < 2 || !service.restart_condition) return {};
  if (service.restart_condition->text != "none") return {};
  return text::Finding{.message = fmt::format("services.{} has {} replicas and condition none: Swarm does not replace "
                                              "a replica whose node is lost or drained, and its slot stays empty",
                                              service.name, *service.replicas),
                       .where = service.restart_condition->where,
                       .help = "use condition: any, or mode: replicated-job for a service that runs once"};
}

/// "db-init", "migrations": on-failure is how such a service runs once on engines without jobs.
bool is_named_as_job(std::string name) {
  std::ranges::replace(name, '_', '-');
  name = "-" + name;
  for (const char* ending : {"-init", "-bootstrap", "-setup", "-migrate", "-migration", "-migrations"})
    if (name.ends_with(ending)) return true;
  return name.starts_with("-init-");
}

/// Most processes exit with code 0 on SIGTERM, which is no failure.
std::optional<text::Finding> lost_at_reboot(const stackfile::StackFileService& service) {
  if ((service.mode != "replicated" && service.mode != "global") || !service.restart_condition) return {};
  if (service.restart_condition->text != "on-failure" || is_named_as_job(service.name)) return {};
  return text::Finding{
      .message = fmt::format("services.{} has condition on-failure: when its process exits with code 0, as on a "
                             "reboot of its node, the task is complete, and Swarm starts no other",
                             service.name),
      .where = service.restart_condition->where,
      .help = "use condition: any, the default; or mode: replicated-job for a service that runs once"};
}

std::optional<text::Finding> given_up(const stackfile::StackFileService& service) {
  if (service.mode != "replicated" || service.max_attempts.value_or(0) == 0 || service.restart_window) return {};
  if (service.restart_condition && service.restart_condition->text == "none") return {};
  return text::Finding{
      .message = fmt::format(
          "services.{}: Swarm replaces each replica {} at most until the service is updated: a drained or lost node "
          "counts like a crash, and after that the slot stays empty",
          service.name,
          *service.max_attempts == 1 ? std::string("once") : fmt::format("{} times", *service.max_attempts)),
      .where = *service.max_attempts_where,
      .help =
          "add a window to deploy.restart_policy, such as window: 10m, so that only attempts within it count; or "
          "remove the limit"};
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const stackfile::StackFileService& service = in.service;
  if (service.wanted == 0) return {};
  for (std::optional<text::Finding> finding : {never_replaced(service), lost_at_reboot(service), given_up(service)}) {
    if (!finding) continue;
    finding->severity = text::Severity::warning;
    finding->place = service.name;
    findings.push_back(std::move(*finding));
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "replica-not-replaced",
    .severity = text::Severity::warning,
    .running = true,
    .summary = "a restart policy that does not replace a lost replica",
    .why =
        "The policy decides whether Swarm replaces a task, whatever ended it: also when its node went down or was "
        "drained. With `condition: none` the slot of each replica in a lost zone stays empty until the service is "
        "updated, and the service runs on with the 1, 2 … that are left. With max_attempts and no window the same "
        "happens later: every replacement of a replica counts until the service is updated, those after a drain or a "
        "lost node too. With max_attempts: 1 two drains of its node leave nothing; seen on engines 20.10 and 28. With "
        "`condition: on-failure` a process that exits with code 0 on SIGTERM has not failed: after a reboot of its "
        "node, "
        "or a restart of docker, the service stays at 0/1; seen on engine 28.\n"
        "Source: https://github.com/moby/swarmkit/blob/master/manager/orchestrator/restart/restart.go",
    .fix = "Use condition: any (the default). A service that should run once is a job: mode: replicated-job.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::replica_not_replaced
