#pragma once
// Names that Swarm accepts for its objects.
// Source: github.com/moby/swarmkit manager/controlapi/common.go and api/validation (engines 20.10 to 29).
#include <algorithm>
#include <string_view>

#include "planner/base/text/ascii.hpp"

namespace planner::docker {

constexpr std::size_t kLongestServiceName = 63;  // including the stack's name and "_"
constexpr std::size_t kLongestObjectName = 64;   // secrets, configs
constexpr std::size_t kLargestSecret = 500 * 1024 - 1, kLargestConfig = 1000 * 1024 - 1;  // bytes; the minimum is 1

/// Letters, digits, - and _, with a letter or digit at both ends, no dots, at most 63 including the stack's name and
/// "_".
constexpr bool is_service_name(std::string_view text) {
  if (text.empty() || text.size() > kLongestServiceName) return false;
  if (!text::is_ascii_alnum(text.front()) || !text::is_ascii_alnum(text.back())) return false;
  return std::all_of(text.begin(), text.end(), [](char c) { return text::is_ascii_alnum(c) || c == '-' || c == '_'; });
}

/// For volumes of the local driver. Source: github.com/moby/moby daemon/names
constexpr bool is_volume_name(std::string_view text) {
  return text.size() > 1 && text::is_ascii_alnum(text.front()) && std::all_of(text.begin(), text.end(), [](char c) {
           return text::is_ascii_alnum(c) || c == '-' || c == '_' || c == '.';
         });
}

/// For secrets, configs and volumes: letters, digits, - _ . with a letter or digit at both ends, at most 64.
constexpr bool is_object_name(std::string_view text) {
  if (text.empty() || text.size() > kLongestObjectName) return false;
  if (!text::is_ascii_alnum(text.front()) || !text::is_ascii_alnum(text.back())) return false;
  return std::all_of(text.begin(), text.end(),
                     [](char c) { return text::is_ascii_alnum(c) || c == '-' || c == '_' || c == '.'; });
}

}  // namespace planner::docker
