#pragma once
// The input texts and their file names.
#include <cstddef>
#include <map>
#include <string>
#include <string_view>

namespace planner::text {

/// Larger files are refused unread. Bytes.
constexpr std::size_t kLargestInput = std::size_t{32} << 20;

using Sources = std::map<std::string, std::string, std::less<>>;

struct SourceFile {
  std::string_view name;  // "cluster.toml"
  std::string_view text;
};

}  // namespace planner::text
