#pragma once
// The state of a Swarm for which a step of a script is approved. The scripts compare the Swarm with it and judge
// nothing.
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::failure {

/// What a step must leave of a service.
enum class ServiceRequirement {
  needed,    // a running replica, and all of them before and after
  member,    // all of its tasks before and after; its quorum says how many meanwhile
  job,       // a task that runs now
  optional,  // nothing
};

/// Why the tasks of a service wait for their node: at most `nodes` nodes meet its settings, and these are full.
struct PinnedPlacement {
  int nodes = 1;
  std::vector<std::string> settings;  // "node.labels.db==true", "max=1", "replicas=3"
};

struct ApprovedService {
  std::string name;  // in the stack
  ServiceRequirement requirement = ServiceRequirement::needed;
  int replicas = 0;  // 0 for a global service
  /// Its writable mounts, as "volume:/data", if a task may move with them. Nullopt if it would leave its data behind,
  /// or its place in a quorum.
  std::optional<std::vector<std::string>> mounts = {};
  std::optional<PinnedPlacement> pinning = {};  // only if it may not move
  bool global = false;
  bool has_data = false;         // that stays on its node, or may
  bool interchangeable = false;  // a forced update may replace its tasks
  bool updatable = false;        // and another node can take them
  bool no_restarts = false;      // its restart condition is none
  bool few_restarts = false;     // its restart policy may leave a task that a drain stops without a replacement
  bool starts_first = false;     // it is updatable, has one replica, and its update starts the new task first
  bool checked = false;          // it has a health check
  int delay_s = 0;               // of its update, between two tasks

  /// A forced update waits until a new task serves before it stops another. A delay does nothing for one replica.
  bool waits_for_tasks() const { return checked || (delay_s > 0 && replicas > 1); }

  /// A drain may start a task on a node where it lacks something.
  bool strays() const { return !mounts && !pinning && !global; }
};

/// Where a member counts.
struct ApprovedMember {
  std::string service;                        // in the stack; empty: the member runs on the node itself
  std::optional<model::NodeIndex> node = {};  // it counts only there
  /// Without `node`: whether it counts on any node. If not, it has one node that is not known, so it never counts.
  bool anywhere = false;
};

struct ApprovedQuorum {
  std::string id;
  int keep = 0;  // of `members`; members outside the Swarm are taken to be up
  std::vector<ApprovedMember> members = {};
  bool unwatched = false;  // Swarm does not show when a member works again: it runs on a host, or starts sealed
};

struct ApprovedState {
  std::vector<ApprovedService> services;
  std::vector<ApprovedQuorum> quorums;  // also the parts of a service that is split into zones
};

/// `application` must be that of the cluster and its stack, with the tasks as they are seen.
ApprovedState approved_state(const model::Cluster& cluster, const stackfile::Stack& stack,
                             const application::Application& application);

}  // namespace planner::failure
