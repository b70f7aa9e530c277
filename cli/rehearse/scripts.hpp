#pragma once
// Runs bootstrap.sh and labels.sh as printed.
#include "cli/rehearse/rehearsal_context.hpp"

namespace cli::inline rehearse {

/// Uses SWARMPLAN_ON, and supplies the addresses that the spec lacks. Throws Error with the script's output if it
/// fails.
void run_bootstrap(RehearsalContext& context);

/// Runs where docker reaches a manager. Returns the output. Throws Error if the script fails.
std::string run_labels(RehearsalContext& context);

}  // namespace cli::inline rehearse
