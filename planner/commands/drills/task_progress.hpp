#pragma once
// This file follows the tasks of the application in a test Swarm over time, to tell a slow start from one that will
// never succeed. A target service is one that the application needs, by itself or as a member of a data cluster. A
// first attempt is a task whose slot has had no failure or exit since the observation began. Services are identified by
// their index in `application.services`, the list of the user's services under test. An engine is a node of the test
// Swarm.
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "planner/commands/drills/task_census.hpp"

namespace planner::drills {

class TaskProgress {
 public:
  /// `application` must outlive this object. A task counts as running only on the nodes in `engines`, which must be
  /// sorted. All times are seconds of one clock.
  TaskProgress(const RehearsedApplication& application, std::vector<EngineIndex> engines, double now);

  /// Records the current list of all tasks, with the service, slot, node and state of each.
  void look(TaskCensus census, double now);
  /// Returns the list that was recorded last.
  const TaskCensus& census() const { return census_; }

  /// Returns for how many seconds the application has been at rest, or 0 if it is not. At rest means that the target
  /// services keep the same running tasks, none of their tasks is starting, and no first attempt of any service is
  /// starting. A task is starting until its container runs and has passed its health check. Tasks that Swarm cannot
  /// place are ignored.
  double at_rest_for(double now) const { return resting_since_ ? now - *resting_since_ : 0; }

  /// Returns the seconds since the last progress. Progress means that a first attempt is still starting, or that a slot
  /// has a running task for the first time. A task that fails repeatedly is not progress.
  double without_progress_for(double now) const { return now - last_progress_; }

  /// Returns when Swarm had started the containers of all first attempts of target services that it could place, or
  /// nullopt if it has not yet.
  std::optional<double> all_started() const { return all_started_; }

  /// Returns the services that should have a task, but have none that runs or has completed its job.
  std::vector<std::size_t> without_task() const;

  /// Returns the services with a task that has failed, exited or been rejected since the first call of `look`.
  std::set<std::size_t> failing() const;

  /// Returns true if an engine has yet to start the container of a first attempt of a target service.
  bool is_being_prepared() const;

  /// Returns true if a target service fails for a reason that a slow machine cannot explain: no node suits its task, or
  /// at least three of its tasks have ended by themselves, and not because of a timeout or a health check.
  bool fails_on_any_machine() const;

  /// Returns true if nodes have rejected at least three tasks of a target service, and none of its tasks runs.
  bool is_rejected() const;

 private:
  /// Slot pairs the index of a service with one of its task slots.
  using Slot = std::pair<std::size_t, std::string>;

  /// Returns true if the task is on one of `engines_`.
  bool counts(const CensusTask& task) const;

  const RehearsedApplication& application_;
  std::vector<EngineIndex> engines_;
  TaskCensus census_;
  /// `ended_before_` holds the IDs of the tasks that had already ended at the first call of `look`.
  std::optional<std::set<std::string>> ended_before_;
  /// `attempts_` holds the IDs of the tasks that have ended by themselves since then.
  std::map<Slot, std::set<std::string>> attempts_;
  /// These slots have had a running task.
  std::set<Slot> have_run_;
  /// `running_` holds the IDs of the running tasks of the target services.
  std::set<std::string> running_;
  std::optional<double> resting_since_, all_started_;
  double last_progress_;
};

}  // namespace planner::drills
