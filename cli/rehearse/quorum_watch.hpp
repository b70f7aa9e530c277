#pragma once
// Does this side of the Swarm have a quorum? Yes, if it committed a change after the failure. No, if every manager
// reports that there is no leader for longer than an election may take.
#include <optional>

#include "cli/rehearse/rehearsal_context.hpp"

namespace cli::inline rehearse {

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

}  // namespace cli::inline rehearse
