#pragma once
// Calls toml++ on a text whose nesting is known to be within the limit, and converts its positions to offsets.
#include <toml++/toml.h>

#include <cstddef>
#include <optional>
#include <string_view>

#include "planner/base/toml_text/character.hpp"

namespace planner::toml_text {

/// Returns nullopt if the text is not TOML.
inline std::optional<toml::table> parse_toml(std::string_view toml) {
  try {
    return toml::parse(toml, std::string_view());
  } catch (const toml::parse_error&) {
    return std::nullopt;
  }
}

inline std::size_t offset_of(std::string_view toml, const toml::source_position& position) {
  std::size_t at = 0;
  for (toml::source_index line = 1; line < position.line; ++line) at = toml.find('\n', at) + 1;
  for (toml::source_index column = 1; column < position.column; ++column) at += character_bytes(toml, at);
  return at;
}

}  // namespace planner::toml_text
