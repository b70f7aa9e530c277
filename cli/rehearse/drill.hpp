#pragma once
// One drill: causes the failure, waits for the predicted state or the timeout, and undoes the failure.
#include "cli/rehearse/rehearsal_context.hpp"

namespace cli::inline rehearse {

/// `number` starts at 0.
planner::drills::DrillSeen run_drill(RehearsalContext& context, int number);

}  // namespace cli::inline rehearse
