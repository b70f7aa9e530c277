#pragma once
// Moments as seconds since 1970, in UTC.
#include <cstdint>
#include <string>

namespace planner::live {

/// 0 for what is no date, or one before 1970.
std::int64_t seconds_since_1970(int year, int month, int day, int hour, int minute, int second);

/// Reads "2026-03-01T10:20:30.123Z". Returns 0 for other texts. An offset other than Z, as `docker info` may print it,
/// is subtracted.
std::int64_t moment_of(const std::string& text);

/// "2026-03-01"
std::string date_of(std::int64_t seconds);

}  // namespace planner::live
