#pragma once
// This file finds the nodes that Swarm has marked Down during a rehearsal, which is a test Swarm on this machine. A
// healthy node is Ready again within seconds, so polling the list of nodes could miss it. The code reads the managers'
// `docker events` instead. `context` holds the test Swarm's configuration and its Docker engines, one for each node. An
// EngineIndex selects one of those engines.
#include <chrono>
#include <vector>

#include "cli/rehearse/rehearsal_context.hpp"

namespace cli {
inline namespace rehearse {

/// Returns the sorted indices of the nodes that were marked Down after `since`. `witnesses` are the managers to ask,
/// which must have run the whole time. Each manager remembers its last 256 events.
std::vector<planner::drills::EngineIndex> marked_down_since(RehearsalContext& context,
                                                            const std::vector<planner::drills::EngineIndex>& witnesses,
                                                            std::chrono::system_clock::time_point since);

}  // namespace rehearse
}  // namespace cli
