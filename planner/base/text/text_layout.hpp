#pragma once
// Measures and wraps text for a terminal. The input must be visible text (visible_text.hpp).
#include <string>
#include <string_view>
#include <vector>

namespace planner::text {

inline constexpr int kPageWidth = 80;

/// Width in terminal columns.
int width_of(std::string_view text);

/// Wraps at spaces into lines of at most `width`. A longer word gets its own line. Never returns an empty list.
std::vector<std::string> wrap(std::string_view text, int width);

}  // namespace planner::text
