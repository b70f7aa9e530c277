#pragma once
// Single characters of a spec: TOML's classes, and look-alikes from web pages and word processors.
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "planner/base/text/ascii.hpp"

namespace planner::toml_text {

constexpr bool is_blank(char c) { return c == ' ' || c == '\t'; }
using text::is_digit;
constexpr bool is_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }
constexpr bool is_bare_key(char c) { return is_letter(c) || is_digit(c) || c == '_' || c == '-'; }
/// Tab, CR and LF are control characters here; callers that allow them check first.
constexpr bool is_control(char c) { return static_cast<unsigned char>(c) < 0x20 || c == '\x7f'; }

/// The character at `at`, or '\0' after the end.
constexpr char peek(std::string_view text, std::size_t at) { return at < text.size() ? text[at] : '\0'; }

/// A character that looks like one with a meaning in TOML.
struct Pasted {
  std::size_t bytes = 0;
  std::string described;     // "no-break space U+00A0, pasted from a web page"
  std::string_view instead;  // what to type: " ", "\"", "-"
  std::string help;          // the same as a sentence
};

/// The look-alike at `at`, if there is one.
std::optional<Pasted> pasted_at(std::string_view text, std::size_t at);

/// The same, but only one that is invisible or looks like a space.
std::optional<Pasted> pasted_blank_at(std::string_view text, std::size_t at);

/// Describes the character at `at`: "x", "ü (U+00FC)", "control character U+0007", "the end of the line".
std::string describe_character(std::string_view text, std::size_t at);

/// Length of the character at `at` in bytes: 1 for invalid UTF-8, 0 after the end.
std::size_t character_bytes(std::string_view text, std::size_t at);

}  // namespace planner::toml_text
