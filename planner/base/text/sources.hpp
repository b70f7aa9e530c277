#pragma once
// The input texts by file name.
#include <cstddef>
#include <map>
#include <string>

namespace planner::text {

/// Larger files are refused unread. Bytes.
constexpr std::size_t kLargestInput = std::size_t{32} << 20;

using Sources = std::map<std::string, std::string, std::less<>>;

}  // namespace planner::text
