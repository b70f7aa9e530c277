#pragma once
// Words the comparison of a deploy for `drift`, which changes nothing and may have only a snapshot.
#include <string_view>

#include "planner/analysis/drift/drift.hpp"
#include "planner/operations/deploy/request.hpp"

namespace planner::deploy {

/// `drift` gives this value to each variable that is not set, so that the other settings can still be compared. It is
/// valid in the name of an image, a host and a file.
inline constexpr std::string_view kUnsetValue = "swarmplan-unset";

/// Adds what differs in the stacks of the request that are recorded. `swarm` must have its specs.
void add_service_drift(const Request& request, const model::Cluster& planned, const Swarm& swarm,
                       const drift::Commands& commands, drift::Drift& drift);

}  // namespace planner::deploy
