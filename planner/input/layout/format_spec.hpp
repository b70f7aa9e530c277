#pragma once
// Formats a spec canonically.
#include <string>
#include <string_view>

namespace planner::layout {

/// Prints one-line zones as `az-1 = { managers = 1 }`, one space around =, no indentation outside lists, at most one
/// consecutive blank line, LF. Copies strings, numbers and comments unchanged. Requires a text without TOML errors.
std::string format_spec(std::string_view text);

}  // namespace planner::layout
