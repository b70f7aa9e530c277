#pragma once
// One drill and its steps: causes the failure, waits for the predicted state or the timeout, and undoes the failure.
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "cli/rehearse/rehearsal_context.hpp"

namespace cli::inline rehearse {

/// `number` starts at 0.
planner::drills::DrillSeen run_drill(RehearsalContext& context, int number);

/// For a plan without placeholders. `meanwhile` runs when the managers have reacted and the lost nodes are still away;
/// it gets the time of the loss.
planner::drills::DrillSeen run_drill(RehearsalContext& context, const planner::drills::Drill& drill, int number,
                                     const std::function<void(double lost_at)>& meanwhile);

struct QuorumWatch {
  RehearsalContext& context;
  const planner::drills::DrillSide& side;
  planner::drills::SideSeen seen{};
  std::optional<planner::drills::EngineIndex> answering = {};  // the manager that committed the change
  double silent_since = -1;  // when all managers began to report that there is no leader; −1: they do not
  bool settled = false;

  QuorumWatch(RehearsalContext& in, const planner::drills::DrillSide& watched) : context(in), side(watched) {}

  /// Asks all managers of this side once.
  void look();
};

/// Fills in the side, the leader, the nodes that were Down, and the changes. The link works again when it returns.
/// Throws Error.
void watch_poor_link(RehearsalContext& context, const planner::drills::PoorLink& link,
                     planner::drills::DrillSeen& seen);

/// Asks a manager for the key, for later. Needs a leader.
void keep_unlock_key(RehearsalContext& context);

struct Unlocking {
  RehearsalContext& context;
  std::vector<planner::drills::EngineIndex> unlocked = {};
  int without_networks = 0;  // how many of `unlocked` lacked their overlay networks
  std::string trouble = {};  // the command that failed, and its words

  /// Unlocks every manager that asks for the key. Fills in `trouble` and returns false where a step fails.
  bool unlock();

  /// Gives `unlocked` their overlay networks back where they lack them. Needs a leader; the key is a new one then.
  bool restore_networks();
};

/// Requires that the nodes which fail in `drill` are off. Fills in `seen`; on success the Swarm
/// is complete again.
void recover_for_good(RehearsalContext& context, const planner::drills::Drill& drill, planner::drills::DrillSeen& seen);

}  // namespace cli::inline rehearse
