#pragma once
// How long the Swarm takes for a change, by the manager that is asked for it.
#include <vector>

#include "cli/rehearse/rehearsal_context.hpp"

namespace cli::inline rehearse {

/// Milliseconds until the engine has created a config of this name, which is one change of the Swarm. Returns nullopt
/// if it refuses, or takes more than `seconds`.
std::optional<double> time_change(const Engine& engine, const std::string& name, int seconds);

/// Asks the leader, then a manager of each other zone, for changes one after another.
std::vector<planner::drills::ChangesSeen> time_changes(RehearsalContext& context);

}  // namespace cli::inline rehearse
