#pragma once
// Wraps the toml++ parser so that it does not throw, and converts its positions to byte offsets.
#include <toml++/toml.h>

#include <cstddef>
#include <optional>
#include <string_view>

#include "planner/base/toml_text/character.hpp"

namespace planner::toml_text {

/// Returns nullopt if the text is not TOML. The caller must know that the text is not nested too deeply for toml++.
inline std::optional<toml::table> parse_toml(std::string_view toml) {
  try {
    return toml::parse(toml, std::string_view());
  } catch (const toml::parse_error&) {
    return std::nullopt;
  }
}

/// Converts a line and column that toml++ reports to a byte offset in `toml`.
inline std::size_t offset_of(std::string_view toml, const toml::source_position& position) {
  std::size_t at = 0;
  for (toml::source_index line = 1; line < position.line; ++line) at = toml.find('\n', at) + 1;
  for (toml::source_index column = 1; column < position.column; ++column) at += character_bytes(toml, at);
  return at;
}

}  // namespace planner::toml_text
