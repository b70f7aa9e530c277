#pragma once
// `swarmplan init --recipe` can replace a user's service with a tested, highly available stack. If it does not carry
// over some settings of the old service, it marks the new service with the label that this file defines.
#include <string_view>

namespace planner::stackfile {

/// The value of the label is a comma-separated list of the settings that were not carried over.
inline constexpr std::string_view kLeftOverLabel = "swarmplan.left-over";

}  // namespace planner::stackfile
