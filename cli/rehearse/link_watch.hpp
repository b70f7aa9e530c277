#pragma once
// Makes a link slow, lossy or flapping for a while, and watches the Swarm.
#include "cli/rehearse/rehearsal_context.hpp"

namespace cli::inline rehearse {

/// Fills in the side, the leader, the nodes that were Down, and the changes. The link works again when it returns.
/// Throws Error.
void watch_poor_link(RehearsalContext& context, const planner::drills::PoorLink& link,
                     planner::drills::DrillSeen& seen);

}  // namespace cli::inline rehearse
