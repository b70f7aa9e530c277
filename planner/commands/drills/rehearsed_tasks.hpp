#pragma once
// Answers what a rehearsal asks about the tasks of the user's application in the test Swarm. Services and engines are
// identified by their indices in `plan`, and each list of engines must be sorted. A target is a service that the
// application needs, by itself or as a member of a data cluster.
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planner/commands/drills/rehearsal.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::drills {

/// Returns the tasks of the service, the newest first.
const std::vector<live::Task>& tasks_of(const RehearsalPlan& plan, const live::Swarm& swarm, std::size_t service);

std::optional<EngineIndex> engine_of(const RehearsalPlan& plan, const live::Swarm& swarm, const live::Task& task);

/// Counts the running tasks of a service on `engines`.
int tasks_on(const RehearsalPlan& plan, const live::Swarm& swarm, std::size_t service,
             const std::vector<EngineIndex>& engines);

/// Returns the services that have a running task on one of `engines`.
std::set<std::size_t> services_on(const RehearsalPlan& plan, const live::Swarm& swarm,
                                  const std::vector<EngineIndex>& engines);

/// Returns true if the service is no server, and has ended well. It may wait for its next run.
bool has_done_its_job(const RehearsalPlan& plan, const live::Swarm& swarm, std::size_t service);

/// Returns the services that should have a task, but have none that runs on `engines` or has done its job.
std::vector<std::size_t> without_task(const RehearsalPlan& plan, const live::Swarm& swarm,
                                      const std::vector<EngineIndex>& engines);

/// Tells a slow start from one that will never succeed, by what has failed since a first look at the Swarm.
class FailuresSince {
 public:
  /// `plan` must outlive this object.
  FailuresSince(const RehearsalPlan& plan, const live::Swarm& first);

  /// Returns the services with a task that has failed, exited or been rejected.
  std::set<std::size_t> failing(const live::Swarm& swarm) const;

  /// Returns the tasks that are on their way to run, and whose slot has had no failure.
  std::vector<const live::Task*> first_attempts(const live::Swarm& swarm, bool only_targets) const;

  /// Returns true if a target fails for a reason that a slow machine cannot explain: no node suits its task, or at
  /// least three of its tasks have ended by themselves, and not because of a timeout or a health check.
  bool fails_on_any_machine(const live::Swarm& swarm) const;

  /// Returns true if nodes have rejected at least three tasks of a target, and none of its tasks runs.
  bool is_rejected(const live::Swarm& swarm) const;

 private:
  bool has_ended_since(const live::Task& task) const { return task.has_ended() && !ended_before_.contains(task.id); }

  const RehearsalPlan& plan_;
  std::set<std::string> ended_before_;
};

}  // namespace planner::drills
