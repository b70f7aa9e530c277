#pragma once
// What the runbook says about managers that never return, followed as NEXT.md prints it. One survivor forces a new
// cluster, and new machines replace the dead.
#include "cli/rehearse/rehearsal_context.hpp"

namespace cli::inline rehearse {

/// Requires that the nodes which fail in `drill` are off. Fills in `seen`; on success the Swarm
/// is complete again.
void recover_for_good(RehearsalContext& context, const planner::drills::Drill& drill, planner::drills::DrillSeen& seen);

}  // namespace cli::inline rehearse
