#pragma once
// The label with which `init --recipe` marks a service that lacks settings of the one that it replaces.
#include <string_view>

namespace planner::stackfile {

/// Its value has the names of these settings, with commas between them.
inline constexpr std::string_view kLeftOverLabel = "swarmplan.left-over";

}  // namespace planner::stackfile
