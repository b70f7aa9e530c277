#pragma once
// TOML's four kinds of strings: finds their end.
#include <cstddef>
#include <string_view>

namespace planner::toml_text {

struct StringExtent {
  std::size_t end = 0;  // after the closing quotes; if unclosed, the end of the line or text
  bool closed = false;
  bool multiline = false;  // in """ or '''
};

/// Finds the string whose first quote is at `at`. Considers only quotes and backslashes.
StringExtent string_extent(std::string_view text, std::size_t at);

}  // namespace planner::toml_text
