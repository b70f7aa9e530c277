#pragma once
// The tasks of the rehearsed application at one moment, and which drill hits those that no drill has hit.
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "planner/commands/drills/rehearsal.hpp"

namespace planner::drills {

enum class TaskPhase {
  pending,    // no node suits it
  preparing,  // Swarm has yet to start its container
  starting,   // its container runs, and has yet to pass its health check
  running,
  complete,  // it exited with 0
  failed,
  rejected,  // its node could not start it
  ended,     // Swarm has stopped or given up on it
};

struct CensusTask {
  std::string id;
  std::size_t service = 0;  // in RehearsedApplication::services
  std::string slot;         // its number, or the node of a global service
  std::optional<EngineIndex> engine;
  TaskPhase phase = TaskPhase::preparing;
  bool wanted = true;      // Swarm wants it to run
  std::string state = {};  // in Docker's words, with its error: "failed (task: non-zero exit (1))"
  std::string container = {};
  bool follows_failure = false;  // it waits for the restart delay after one
};

/// The oldest task first.
using TaskCensus = std::vector<CensusTask>;

/// Reads the answers of the Engine API to /tasks, /services and /nodes. Nullopt if one of them is not a list.
std::optional<TaskCensus> read_census(const RehearsalPlan& plan, std::string_view tasks, std::string_view services,
                                      std::string_view nodes);

/// The services with a task that runs on one of these engines, which are sorted.
std::set<std::size_t> services_on(const TaskCensus& census, const std::vector<EngineIndex>& engines);

/// How many tasks of one service run there.
int tasks_on(const TaskCensus& census, std::size_t service, const std::vector<EngineIndex>& engines);

/// The services of which one of the losses of the plan would take several tasks `now`, and more than `at_first`.
/// Swarm moves no task back to a node that returns.
std::vector<std::size_t> bunched_services(const RehearsalPlan& plan, const TaskCensus& at_first, const TaskCensus& now);

/// The engines whose tasks a drill takes, sorted: those that stop, are drained, or are cut off from the managers.
std::vector<EngineIndex> engines_lost(const RehearsalPlan& plan, const Drill& drill);

/// The others.
std::vector<EngineIndex> engines_left(const Drill& drill);

/// The candidate that takes a task from most of the services in `unhit`. One that keeps the quorum is always preferred.
/// Nullopt if none takes any.
std::optional<std::size_t> next_drill(const RehearsalPlan& plan, const TaskCensus& census,
                                      const std::set<std::size_t>& unhit);

}  // namespace planner::drills
