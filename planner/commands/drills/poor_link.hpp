#pragma once
// Drills with a link that is slow, loses packets, or flaps: how they are written, and what is predicted of them.
#include <optional>
#include <string_view>

#include "planner/analysis/failure/failure.hpp"
#include "planner/commands/drills/rehearsal.hpp"

namespace planner::drills {

/// Reads what follows the = of "A:B=2s" or "A:B=5%". `kind`: slow, lossy or flap. Returns nullopt if it is not valid.
std::optional<PoorLink> read_poor_link(DrillKind kind, std::string_view value);

/// How to write such a drill.
const char* poor_link_form(DrillKind kind);

/// Adds the zones at both ends of `between`, and the prediction. `spared`: the quorum survives a cut of the link.
PoorLink place_poor_link(PoorLink link, const model::Cluster& booted, const std::vector<failure::Cut>& between,
                         bool spared);

}  // namespace planner::drills
