// Decides when a forced update may replace the tasks of a service. A drain stops each task before its replacement runs,
// and counts as a restart. An update does neither.
#pragma once

#include <string>

#include "planner/operations/apply/evaluation.hpp"
#include "planner/operations/apply/writes.hpp"

namespace planner::apply {

/// Answers for one service. All arguments must outlive this object.
class UpdateRules {
 public:
  UpdateRules(const Present& present, const Terms& terms, const live::RunningService& service,
              const failure::ServiceMoves& moves)
      : terms_(terms), service_(service), moves_(moves), count_(count_tasks(present, service)) {}

  ForcedUpdate update() const { return {moves_.name, moves_.starts_first}; }

  /// Returns true if an update could keep a replica running while it moves the last ones off their nodes.
  bool could_move_last_replicas() const;
  /// Returns true if an update waits for each new task to serve, or if the user has accepted that it may not.
  bool may_force() const;
  /// Returns true if the user has accepted an interruption, which includes the update that brings the tasks back.
  bool may_force_for_restarts() const;
  /// Returns true if an update is to move the tasks, because Swarm might not replace them after a drain.
  bool moves_to_spare_restarts() const;
  /// Returns true if Swarm has not replaced a task, and an update can safely bring it back.
  bool must_restart() const;
  bool may_spread() const;

 private:
  bool can_move_all() const;

  const Terms& terms_;
  const live::RunningService& service_;
  const failure::ServiceMoves& moves_;
  TaskCount count_;
};

}  // namespace planner::apply
