#pragma once
// Finds the nodes that Swarm has marked Down. A healthy one is Ready again within seconds, which a list of nodes that
// is asked for now and then can miss, so this reads the events of the managers.
#include <chrono>
#include <vector>

#include "cli/rehearse/rehearsal_context.hpp"

namespace cli {
inline namespace rehearse {

/// Sorted. `witnesses` are managers that have run all the time; each remembers its last 256 events.
std::vector<planner::drills::EngineIndex> marked_down_since(RehearsalContext& context,
                                                            const std::vector<planner::drills::EngineIndex>& witnesses,
                                                            std::chrono::system_clock::time_point since);

}  // namespace rehearse
}  // namespace cli
