#pragma once
// Moments as seconds since 1970, in UTC: the timestamps of a dump, and when the certificate of a Swarm's own authority
// expires.
#include <cstdint>
#include <string>
#include <string_view>

namespace planner::live {

/// 0 for what is no date, or one before 1970.
std::int64_t seconds_since_1970(int year, int month, int day, int hour, int minute, int second);

/// Reads "2026-03-01T10:20:30.123Z". Returns 0 for other texts. An offset other than Z, as `docker info` may print it,
/// is subtracted.
std::int64_t moment_of(const std::string& text);

/// "2026-03-01"
std::string date_of(std::int64_t seconds);

/// Returns the end of the X.509 certificate in a PEM text, in seconds since 1970. Of several certificates, as while the
/// authority is replaced, the one that lasts longest counts. Returns 0 if there is none that can be read.
std::int64_t certificate_end(std::string_view pem);

}  // namespace planner::live
