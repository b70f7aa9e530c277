#pragma once
// The drill of --update: a rolling update that changes nothing, with the service's own settings for updates.
#include <string>

#include "cli/rehearse/rehearsal_context.hpp"

namespace cli::inline rehearse {

/// Waits for its end. Returns why it did not end well, as a clause; empty if it did.
std::string force_update(RehearsalContext& context, const planner::drills::ApplicationService& service);

}  // namespace cli::inline rehearse
