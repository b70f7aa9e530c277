#pragma once
// Reads and writes the characters of UTF-8 text, and looks up their properties in Unicode.
#include <cstddef>
#include <string>
#include <string_view>

namespace planner::text {

inline constexpr char32_t kReplacementCharacter = 0xFFFD;

struct Utf8Character {
  char32_t code = 0;
  std::size_t bytes = 0;
  bool is_valid = true;
};

/// Returns the character at `at`, which has 0 bytes at the end of the text. A byte that is not UTF-8, such as the first
/// of an overlong form or a surrogate, counts as an invalid character with the code kReplacementCharacter.
Utf8Character character_at(std::string_view text, std::size_t at);

std::string utf8_of(char32_t code);

/// Returns true for the Unicode categories L and N.
bool is_letter_or_number(char32_t code);

/// Returns the width in a terminal: 2 for a wide character, and 0 for a combining one.
int terminal_columns(char32_t code);

/// Returns the character in lower case and in its plain form, followed by its accents: "Ä" gives "a" and U+0308, and
/// the full-width "Ａ" gives "a".
std::u32string case_folded(char32_t code);

}  // namespace planner::text
