#pragma once
// Says for each service what becomes of its tasks when their node is drained, and whether a forced update can move
// them first. A quorum here is a replicated store, such as etcd, of which a minimum number of members must stay up.
#include <cstdint>
#include <string>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::failure {

/// Says how much of a service must keep running through a step.
enum class ServiceRequirement {
  needed,    // One replica must run during the step, and all replicas before and after it.
  member,    // All tasks must run before and after the step. Their quorum says how many must run during it.
  job,       // A task that is running now must not be stopped.
  optional,  // The service may stop.
};

/// Says whether the tasks of a service wait for their node during a drain, because no other node can take them.
enum class Pin : std::uint8_t {
  none,
  assumed,  // The input does not show the labels, which are taken to be on as many nodes as there are replicas.
  certain,
};

struct ServiceMoves {
  std::string name;      // The service has this name in the stack.
  std::size_t part = 0;  // The index refers to Application::parts.
  ServiceRequirement requirement = ServiceRequirement::needed;
  int replicas = 0;  // The count is 0 for a global service.
  /// A task that moves loses neither its data nor its membership in a quorum.
  bool moves_freely = false;
  Pin pin = Pin::none;  // It is `none` if the service moves freely.
  bool global = false;
  bool has_data = false;          // The service has data that stays, or may stay, on its node.
  bool sealed = false;            // A new task may serve only after somebody has unsealed it, as with Vault.
  bool is_surely_sealed = false;  // Its settings show that.

  /// It is safe to replace the tasks with `docker service update --force`, as for a stateless web server. That excludes
  /// jobs, global services, voting members of a quorum and services with local data.
  bool interchangeable = false;
  /// Such an update can also move the tasks off a node: they are interchangeable, and another node can take them.
  bool updatable = false;
  bool no_restarts = false;  // The restart condition is none.
  /// Either `no_restarts` is true or max_attempts is set, so Swarm may not replace a task that a drain stops.
  bool few_restarts = false;
  bool starts_first = false;  // The service is updatable, has one replica, and updates with start-first.
  bool checked = false;       // The service has a health check.
  int delay_s = 0;            // An update waits this many seconds between two tasks.

  /// Returns true if a forced update lets a new task begin to serve before it stops another. A delay does nothing for
  /// one replica.
  bool waits_for_tasks() const { return checked || (delay_s > 0 && replicas > 1); }

  /// Returns true if an update can bring back a task that Swarm has not replaced. It stops a task that runs before it
  /// fills the empty slot, so it needs two others.
  bool can_restart() const { return replicas == 1 || (replicas > 2 && interchangeable); }

  /// Returns true if a forced update can keep a replica running while it moves the last ones off their node.
  bool can_move_without_gap() const { return updatable && (replicas > 1 || starts_first); }

  /// Returns true if a drain may move a task to a node where it lacks its data or its membership in a quorum.
  bool may_be_misplaced() const { return !moves_freely && pin == Pin::none && !global; }
};

/// Leaves out the services that have no task. `application`, the model of the failure analysis, must have been built
/// from `cluster` (the parsed nodes and services) and `stack` (those services as they are deployed), with running tasks
/// on their current nodes (Placed::as_seen).
std::vector<ServiceMoves> find_service_moves(const model::Cluster& cluster, const stackfile::Stack& stack,
                                             const application::Application& application);

}  // namespace planner::failure
