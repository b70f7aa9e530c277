#pragma once
// Durations as Docker reads them: "1m30s".
#include <optional>
#include <string_view>

namespace planner::docker {

/// Returns seconds. Reads numbers with the units ns, us, µs, ms, s, m or h and an optional sign; "0" needs no unit.
/// Returns nullopt if Go's time.ParseDuration refuses it, for example if it exceeds 292 years.
std::optional<double> parse_docker_duration(std::string_view text);

}  // namespace planner::docker
