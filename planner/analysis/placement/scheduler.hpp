#pragma once
// The scheduler: tries to place every pending task until nothing changes.
#include "planner/analysis/placement/state.hpp"

namespace planner::placement {

/// Tasks of global services come first, each on its own node; then all others, by service and version. Tasks without a
/// node wait for the next run. One follows every change of a node, every finished task, and every new explanation on a
/// pending task; so the final explanation covers all nodes.
void schedule(State& state);

}  // namespace planner::placement
