#pragma once
// Records what the loss of a node means for a service with data: the service waits for the node, restarts empty
// elsewhere, or lacks some of its data. find_parts calls these functions while it builds the Part of each service,
// which is the service's model for the failure analysis.
//
// `cluster` is the parsed input (nodes, services and settings). `application` is built from it, and lists the parts and
// the hosts on which they may run. `part` and `tasks` belong to the same service; `tasks` says where its tasks are or
// may be placed.
#include "planner/analysis/application/application.hpp"
#include "planner/analysis/application/task_groups.hpp"

namespace planner::application {

/// Stores `data`, which describes the service's mounts, in `part.service`. Derives from the eligible nodes in `tasks`
/// whether the service is pinned to one node, may leave its data behind, or restarts empty.
/// `part.service.restart_blocker`, the reason why a restart on another node does not help, must already be set.
void add_data(const model::Cluster& cluster, const Application& application, const model::Service& service,
              stackfile::KeptData data, const Tasks& tasks, Part& part);

/// Returns true if a task that stops may leave data on its node, in a local volume or in storage that is not known to
/// be shared. Unlike may_start_empty, this does not ask whether Swarm starts a new task without that data.
bool may_leave_data(const Part& part);

/// Handles a service whose replicas are independent databases and not a cluster. With node-local data, all replicas
/// become necessary; with shared files, the result of losing one becomes unknown. Optional services are skipped, so
/// Part::required must be final.
void need_separate_data(const model::Cluster& cluster, const Application& application, Part& part);

/// Returns true if a new task of the service may start without the data of the old one: it can move away from
/// node-local data, has no volume for its data, or keeps the data only in memory.
bool may_start_empty(const Part& part);

/// Finds the primaries, such as that of Redis, that may restart empty before a replica is promoted, and then wipe their
/// replicas. If the input shows how long Sentinel waits before a failover, marks the result of losing a member as
/// unknown. Otherwise adds a condition to the report: that Sentinel waits at most 5 seconds. For a cache with replicas,
/// adds the condition that the user can afford to lose its data.
void flag_empty_primaries(const model::Cluster& cluster, Application& application);

/// An agent that no node fits has no task, and may be meant to wait for such a node. The verdict then leaves it out, on
/// the condition that the application works without it.
void wait_for_node(Part& part);

/// Records that the tasks use a cluster volume (CSI) that only one node may use at a time, if `volume` is set. Tasks
/// that share one such volume are all on the same node.
void add_exclusive_volume(const std::optional<stackfile::ExclusiveVolume>& volume, Tasks& tasks);

}  // namespace planner::application
