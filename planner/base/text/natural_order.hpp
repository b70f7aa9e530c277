#pragma once
// The order in which people sort names with numbers: a2 before a10.
#include <string_view>

namespace planner::text {

/// Compares the runs of digits as numbers, everything between them byte by byte.
bool natural_less(std::string_view a, std::string_view b);

}  // namespace planner::text
