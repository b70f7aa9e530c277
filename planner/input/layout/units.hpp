#pragma once
// Durations and sizes in specs. Docker's own formats are in planner/base/docker/.
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace planner::layout {

/// Seconds in "200ms", "1h30m", "5y": the sum of numbers with ms s m h d w y (y = 365 d). Returns nullopt if invalid.
std::optional<double> parse_spec_duration(std::string_view text);

/// "180d" for "6 months", and "1.5h" for "1,5 hours". Empty if the text does not show a duration. With
/// `is_long`, "6M" means months and not minutes.
std::string duration_to_write(std::string_view typed, bool is_long);

/// Bytes in "512MiB", "32GB", "1g", as in Docker, but the unit is required. Returns nullopt if invalid.
std::optional<std::int64_t> parse_spec_size(std::string_view text);

}  // namespace planner::layout
