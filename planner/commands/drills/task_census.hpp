#pragma once
// This file reads and queries a census, which is the list of all tasks of the application at one moment of a rehearsal.
// A rehearsal causes failures (drills) in a test Swarm, and uses the census to choose drills until each required
// service has lost a task. `plan` lists the nodes of that Swarm (engines), the user's services and the drills, each of
// which names the engines that it affects. Engines and services are identified by their indices in these lists.
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "planner/commands/drills/rehearsal.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::drills {

using live::TaskPhase;

struct CensusTask {
  std::string id;
  /// The index refers to the plan's services, `plan.application->services`.
  std::size_t service = 0;
  /// `slot` holds the slot number, or the node ID for a global service.
  std::string slot;
  /// The task is assigned to this node, if to any.
  std::optional<EngineIndex> engine = {};
  TaskPhase phase = TaskPhase::preparing;
  /// If true, Swarm wants the task to run.
  bool wanted = true;
  /// `state` holds Docker's state with its error, such as "failed (task: non-zero exit (1))".
  std::string state = {};
  /// The container ID is empty if the task has no container yet.
  std::string container = {};
  /// If true, the task waits for the restart delay after its predecessor failed.
  bool follows_failure = false;
};

/// The oldest task of a service comes first.
using TaskCensus = std::vector<CensusTask>;

TaskCensus census_of(const RehearsalPlan& plan, const live::Swarm& swarm);

/// Returns the services that have a running task on one of `engines`, which must be sorted.
std::set<std::size_t> services_on(const TaskCensus& census, const std::vector<EngineIndex>& engines);

/// Counts the running tasks of a service on `engines`, which must be sorted.
int tasks_on(const TaskCensus& census, std::size_t service, const std::vector<EngineIndex>& engines);

/// Returns the services whose tasks have become concentrated: some drill of the plan would kill several of their tasks
/// `now`, and more than it would have `at_first`. That happens because Swarm moves no task back to a node that returns.
std::vector<std::size_t> bunched_services(const RehearsalPlan& plan, const TaskCensus& at_first, const TaskCensus& now);

/// Returns the sorted engines that lose their tasks in a drill, because they stop, are drained, or are cut off from the
/// managers.
std::vector<EngineIndex> engines_lost(const RehearsalPlan& plan, const Drill& drill);

/// Returns the sorted engines that keep their tasks in a drill, which are all those that engines_lost() omits.
std::vector<EngineIndex> engines_left(const Drill& drill);

/// Returns the index in `plan.drills` of the drill that kills a task of the most services in `unhit`, which have not
/// lost one yet. A drill that keeps the managers' quorum is always preferred. Returns nullopt if no drill hits any of
/// these services.
std::optional<std::size_t> next_drill(const RehearsalPlan& plan, const TaskCensus& census,
                                      const std::set<std::size_t>& unhit);

}  // namespace planner::drills
