#pragma once
// Writes the value of an option such as --mount, whose parts Docker's client reads as a line of CSV.
#include <span>
#include <string>
#include <utility>

namespace planner::docker {

/// "type=volume,source=data,target=/data"; a part without a value is its key alone. Leaves out parts without a key.
/// Source: Go's encoding/csv: a field with a comma, a quote or a line break is in quotes, and its quotes are doubled.
std::string csv_options(std::span<const std::pair<std::string, std::string>> parts);

}  // namespace planner::docker
