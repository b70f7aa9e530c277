#pragma once
// Prepares text from a user's file for a terminal: escapes every character that is invisible, moves the cursor or
// changes the text direction, and measures and wraps the result.
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace planner::text {

struct VisibleCharacter {
  std::string text;       // the character, "<U+001B>", or "<0xFF>" for a byte that is not UTF-8
  int columns = 1;        // 2 for wide characters, 0 for combining ones
  std::size_t bytes = 0;  // length in the input; 0 at the end
};

/// The character at `at`. A tab counts as one space; callers that know the column widen it.
VisibleCharacter visible_character(std::string_view text, std::size_t at);

/// The whole text. Escapes line breaks and tabs like other control characters.
std::string visible_text(std::string_view text);

// The input of the functions below must be visible text.

inline constexpr int kPageWidth = 80;

/// Width in terminal columns.
int width_of(std::string_view text);

/// Wraps at spaces into lines of at most `width`. A longer word gets its own line. Never returns an empty list.
std::vector<std::string> wrap(std::string_view text, int width);

}  // namespace planner::text
