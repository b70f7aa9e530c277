// Services that use the Docker socket of an arbitrary node.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/constraint.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/service_constraints.hpp"

namespace planner::rules::docker_socket_unpinned {
namespace {

/// A plan constrains a service to workers unless its user says otherwise, so that is no choice.
bool asks_for_role(const ServiceInFile& in) {
  return std::ranges::any_of(in.service.constraints, [&](const model::Text& entry) {
    const std::optional<docker::Constraint> constraint = docker::parse_constraint(*entry);
    if (!constraint || !constraint->key.ends_with("role")) return false;
    return !in.stack.planned || constraint->key != "node.labels.role" || constraint->value != "worker";
  });
}

bool is_kept_on_workers(const model::Service& service) {
  return std::ranges::any_of(service.constraints, [](const model::Text& entry) {
    const std::optional<docker::Constraint> constraint = docker::parse_constraint(*entry);
    return constraint && constraint->key == "node.labels.role" && constraint->value == "worker";
  });
}

constexpr const char* kActiveManagers =
    " (the managers are drained, so also write managers = { availability = \"active\" } in [defaults] of the spec)";

bool has_drained_managers(const model::Cluster& layout) {
  const auto runs_tasks = [](const model::Pool& pool) {
    return pool.role == model::Role::manager && pool.availability == model::Availability::active;
  };
  return !layout.live && !layout.topology.pools.empty() && std::ranges::none_of(layout.topology.pools, runs_tasks);
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const model::Service& service = in.service;
  if (service.mode != "replicated" || model::is_run_once(service) || is_pinned(service) || asks_for_role(in))
    return findings;
  const auto socket =
      std::ranges::find_if(service.volumes, [](const model::Mount& m) { return m.source->ends_with("/docker.sock"); });
  if (socket == service.volumes.end()) return findings;
  findings.push_back(
      {.severity = text::Severity::warning,
       .message = {fmt::format("services.{} mounts the Docker socket and may run on any {}", service.name,
                               in.stack.planned ? "worker" : "node"),
                   "it sees only the containers of that node, and on a worker it cannot list the Swarm's services"},
       .where = socket->where,
       .help = fmt::format(
           "if it needs the Swarm API, add the constraint node.role == manager{}. If it monitors or manages the "
           "containers of every node, set mode: global. Otherwise pin it to one node with a label",
           has_drained_managers(in.layout) ? kActiveManagers : "")});
  if (is_kept_on_workers(service) || has_drained_managers(in.layout))
    findings.back().bearing = {.kind = text::Bearing::Kind::condition,
                               .clause = "you can run {} on a worker, whose Docker socket cannot list services"};
  return findings;
}

}  // namespace

extern const RulePage page;  // docker_socket_unpinned.md

extern const Rule rule{
    .name = "docker-socket-unpinned",
    .severity = text::Severity::warning,
    .harm = model::Harm::start,
    .only_if = "Swarm runs {} on a manager",
    .page = page,
    .check = check,
};

}  // namespace planner::rules::docker_socket_unpinned
