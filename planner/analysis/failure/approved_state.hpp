#pragma once
// Describes the state that a Swarm must be in before a generated maintenance or migration script takes a step, such as
// draining a node. swarmplan approves the steps in advance for this state, and writes it into the script as facts that
// Docker shows. The script only compares the running Swarm with those facts. A quorum here is a replicated store, such
// as etcd, of which a minimum number of members must stay up.
#include <optional>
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

/// Holds the evidence that the tasks of a service cannot move, and so wait for their node during a drain. At most
/// `nodes` nodes meet its constraints, and none of them can take another of its tasks.
struct PinnedPlacement {
  int nodes = 1;
  /// The running service must have these settings: constraints such as "node.labels.db==true", "max=1" for
  /// max_replicas_per_node, and "replicas=3".
  std::vector<std::string> settings;
};

struct ApprovedService {
  std::string name;  // The service has this name in the stack.
  ServiceRequirement requirement = ServiceRequirement::needed;
  int replicas = 0;  // The count is 0 for a global service.
  /// Lists the writable mounts as type and target, such as "volume:/data", if a task can safely move with them. The
  /// list is empty if there are none. The value is nullopt if a task that moves would lose its data or its membership
  /// in a quorum.
  std::optional<std::vector<std::string>> mounts = {};
  /// The value is set only if `mounts` is nullopt and the tasks are pinned.
  std::optional<PinnedPlacement> pinning = {};
  bool global = false;
  bool has_data = false;  // The service has data that stays, or may stay, on its node. `mounts` is then nullopt.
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

  /// Returns true if a drain may move a task to a node where it lacks its data or its membership in a quorum.
  bool may_be_misplaced() const { return !mounts && !pinning && !global; }
};

/// Says where a member must run to count towards its quorum.
struct ApprovedMember {
  /// The name is that in the stack. It is empty if the member runs directly on the node, not as a task.
  std::string service;
  std::optional<model::NodeIndex> node = {};  // If a node is set, the member counts only on that node.
  /// Applies if `node` is unset. If true, the member counts on any node. If false, it belongs on one node that is not
  /// known, so it never counts.
  bool anywhere = false;
};

struct ApprovedQuorum {
  std::string id;  // This is the DataQuorum::id, or the name of a service that is deployed once for each zone.
  /// This many of `members` must stay up. Members outside the Swarm are assumed to be up, and are already subtracted.
  int must_stay_up = 0;
  std::vector<ApprovedMember> members = {};
  /// If true, the script cannot tell from Docker when a member works again. The member either runs directly on a node,
  /// or must be unlocked after each start, as a sealed Vault must.
  bool unwatched = false;
};

struct ApprovedState {
  std::vector<ApprovedService> services;
  /// A service that is deployed as one service for each zone is listed as a quorum too, which needs one member.
  std::vector<ApprovedQuorum> quorums;
};

/// Derives the state from `application`, the model of the failure analysis. The model must have been built from
/// `cluster` (the parsed nodes and services) and `stack` (those services as they are deployed), with running tasks on
/// their current nodes (Placed::as_seen).
ApprovedState approved_state(const model::Cluster& cluster, const stackfile::Stack& stack,
                             const application::Application& application);

}  // namespace planner::failure
