#pragma once
// Runs a whole rehearsal inside the sandbox: boots the engines, forms the Swarm, runs the drills.
#include <string>

#include "cli/rehearse/rehearsal_context.hpp"

namespace cli::inline rehearse {

/// Reports its progress through `messages`. With `keep`, leaves the Swarm running and waits for the end of the sandbox.
void direct(const planner::drills::RehearsalPlan& plan, const Programs& programs, const std::string& group, bool keep,
            int messages);

/// Boots the engines on machines that have their cables, makes them a Swarm by bootstrap.sh, and imports the images.
void start_swarm(RehearsalContext& context);

}  // namespace cli::inline rehearse
