#pragma once
// Compose only waits for a health check, but Swarm kills a task that fails it. A store answers no check while it
// recovers from a crash, so a strict check makes it start again forever.
#include <optional>
#include <string_view>

#include "planner/base/model/service.hpp"

namespace planner::stackfile {

/// This start period is advised. It costs nothing, because the first check that passes ends it.
inline constexpr std::string_view kStartPeriodOfStore = "5m";

/// If the service is a known store with a volume, and its health check allows less than a minute for the start, returns
/// that time in seconds.
std::optional<double> short_time_to_recover(const model::Service& service);

}  // namespace planner::stackfile
