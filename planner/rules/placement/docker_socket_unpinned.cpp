// Services that use the Docker socket of an arbitrary node.
#include <fmt/format.h>

#include <algorithm>

#include "planner/docker/constraint.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/stack_pins.hpp"

namespace planner::rules::docker_socket_unpinned {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
    deploy:
      placement:
        constraints: [node.role == manager]
)"}};

/// A plan holds a service to workers unless its user says otherwise, so that is no choice.
bool asks_for_role(const ServiceInFile& in) {
  return std::ranges::any_of(in.service.constraints, [&](const stackfile::WrittenText& entry) {
    const std::optional<docker::Constraint> constraint = docker::parse_constraint(entry.text);
    if (!constraint || !constraint->key.ends_with("role")) return false;
    return !in.stack.planned || constraint->key != "node.labels.role" || constraint->value != "worker";
  });
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const stackfile::StackFileService& service = in.service;
  if (service.mode != "replicated" || is_pinned(service) || asks_for_role(in)) return findings;
  const auto socket = std::ranges::find_if(
      service.mounts, [](const stackfile::StackMount& m) { return m.source.ends_with("/docker.sock"); });
  if (socket == service.mounts.end()) return findings;
  findings.push_back({.severity = text::Severity::warning,
                      .message = fmt::format("services.{} uses the Docker socket and may run on any {}: it sees only "
                                             "the containers of that node, and on a worker nothing of the Swarm",
                                             service.name, in.stack.planned ? "worker" : "node"),
                      .where = socket->where,
                      .help = "constraints: [node.role == manager] for a service that asks the Swarm, mode: global for "
                              "one that serves each node, else a label"});
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "docker-socket-unpinned",
    .severity = text::Severity::warning,
    .summary = "a service with the Docker socket that may run on any node",
    .why =
        "The socket is that of the node where the task runs. Only a manager answers questions about services, nodes "
        "and tasks (This node is not a swarm manager), and the socket shows the containers of 1 node only. A service "
        "that starts containers by itself leaves them behind when it moves. Whoever has the socket has root on that "
        "node.\n"
        "Source: https://docs.docker.com/engine/security/#docker-daemon-attack-surface",
    .fix =
        "Constrain it to managers if it asks the Swarm; make it global if it serves each node; constrain it to one "
        "node if it owns what it starts.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::docker_socket_unpinned
