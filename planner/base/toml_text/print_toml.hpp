#pragma once
// Text of a spec, in which everything from outside is quoted.
#include <string>
#include <string_view>

#include "planner/base/text/quoted.hpp"

namespace planner::toml_text {

using Toml = text::Quoted<struct TomlLanguage>;

struct TomlLanguage {
  /// A string in double quotes. Bytes that are not UTF-8 become U+FFFD.
  static std::string quote(std::string_view text);
  static Toml key(std::string_view key);
  static Toml comment(std::string_view text);
};

/// The key as it is if TOML takes it without quotes, else quoted.
inline constexpr auto toml_key = TomlLanguage::key;

/// A whole line that begins with "# ". Control characters and line breaks in the text are spelled out.
inline constexpr auto toml_comment = TomlLanguage::comment;

}  // namespace planner::toml_text
