#pragma once
// The decoder's position in the spec's tables: a linked list on the stack, printed only for messages.
#include <string>
#include <string_view>

namespace planner::layout {

struct Path {
  const Path* parent = nullptr;
  std::string_view name;
  int index = -1;  // of an element of an array, from 0

  /// "us.west.az-1.workers[2].cpus", with elements counted from 1; empty for the whole spec.
  std::string text() const {
    std::string result = parent ? parent->text() : std::string();
    if (!name.empty()) {
      if (!result.empty()) result += '.';
      result += name;
    }
    if (index >= 0) result += '[' + std::to_string(index + 1) + ']';
    return result;
  }
};

}  // namespace planner::layout
