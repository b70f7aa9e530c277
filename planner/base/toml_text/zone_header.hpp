#pragma once
// The start of a one-line zone: [KEY] with more text on its line.
#include <cstddef>
#include <optional>
#include <string_view>

namespace planner::toml_text {

struct ZoneHeader {
  std::size_t open = 0, close = 0;  // its brackets
  std::size_t last_dot = 0;         // 0 for a key of one part
  std::size_t first = 0;            // of the key
};

/// The header of the one-line zone that begins at `at`, if there is one.
std::optional<ZoneHeader> zone_header(std::string_view text, std::size_t at);

/// Skips blanks, including those pasted from a web page.
std::size_t past_blanks(std::string_view text, std::size_t at);

}  // namespace planner::toml_text
