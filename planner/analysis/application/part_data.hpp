#pragma once
// What becomes of the data of a service whose node is lost: it waits, it comes back empty, or a part of it is missing.
#include "planner/analysis/application/application.hpp"
#include "planner/analysis/application/task_groups.hpp"

namespace planner::application {

/// Fills in PartService::data, held, leaves_data and restarts_empty of a service. PartService::restart_blocker must be
/// set.
void add_data(const model::Cluster& cluster, const Application& application, const model::Service& service,
              stackfile::KeptData data, const Tasks& tasks, Part& part);

/// True if a task of the service that stops may leave data on its node.
bool may_leave_data(const Part& part);

/// Tasks that each have data of their own are all needed. What a tool does with its data is left open, so
/// Part::required must be final.
void need_separate_data(const model::Cluster& cluster, const Application& application, Part& part);

/// True if a new task of the service may start without the data of the old one.
bool may_start_empty(const Part& part);

/// Promises nothing for a cluster whose primary may come back empty before a replica is promoted.
void doubt_empty_primaries(const model::Cluster& cluster, Application& application);

/// The tasks that share a cluster volume which only one node may use are all on that node.
void add_held_volume(const std::optional<stackfile::HeldVolume>& volume, Tasks& tasks);

}  // namespace planner::application
