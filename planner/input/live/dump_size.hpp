#pragma once
// Counts the objects of a dump before they are kept.
#include <cstddef>
#include <string>

#include "planner/input/live/json_values.hpp"

namespace planner::live {

struct DumpSize {
  std::size_t objects = 0, nodes = 0, services = 0, entries = 0;

  void add(const DumpSize& more);
};

/// Labels, options and items of lists. Skips two large parts that are never read.
std::size_t entries_in(const JsonValue& value);

/// Empty within the limits.
std::string why_too_large(const DumpSize& size);

}  // namespace planner::live
