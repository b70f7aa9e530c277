#pragma once
// Reads the `version` of a stack or compose file.
#include <optional>
#include <string_view>

namespace planner::docker {

/// "3.8" → 8; "" and "3" → the newest. Returns nullopt if deploy does not have the version.
std::optional<int> parse_format_version(std::string_view text);

}  // namespace planner::docker
