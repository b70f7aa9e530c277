// Counts the tasks of a running service by what they say about its present spec.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "planner/operations/deploy/live_terms.hpp"

namespace planner::deploy {

struct Tally {
  /// These tasks have the present spec. `failed` has all that the history shows, the newest first.
  std::vector<const Task*> running, starting, failed;
  int finished = 0;
  int abandoned = 0;  // Swarm starts no further task in these slots.
  /// These tasks have an earlier spec, and run or are going to.
  std::vector<const Task*> outdated;
  /// The newest errors: of a task with the present spec, and of any task.
  std::string own_error, last_error;
  const Task* own_failure = nullptr;   // It has `own_error`.
  bool has_health_check = false;       // It is set together with `own_failure`.
  const Task* last_failure = nullptr;  // It has `last_error`.

  bool ended_with_zero() const { return own_failure != nullptr && own_failure->is_complete(); }
  int up() const { return static_cast<int>(running.size()) + finished; }
  int open() const { return static_cast<int>(starting.size() + outdated.size()); }
  /// Returns the newest task that waits for a node, or null.
  const Task* pending() const;
  /// Returns true if a task is on a node, and has not ended.
  bool is_at_work() const;
};

/// `runs_once` says that the service must finish. The tasks with the IDs in `replaced` count as outdated.
/// The errors leave out the tasks with the IDs in `earlier`.
Tally tally_of(const RunningService& service, bool runs_once, const std::set<std::string>& replaced = {},
               const std::set<std::string>& earlier = {});

/// Returns the number of tasks that must run or finish. For a global service, the tasks that exist say it.
int wanted_tasks(const RunningService& service, const Tally& tally);

bool has_finished(const RunningService& service, const Tally& tally);

}  // namespace planner::deploy
