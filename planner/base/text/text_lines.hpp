#pragma once
// Finds line boundaries, indentation and tokens around a byte offset `at`. The code that edits YAML and TOML files uses
// these helpers, so comments begin with #. A blank is a space or a tab.
#include <algorithm>
#include <cstddef>
#include <string_view>

namespace planner::text {

/// Returns the offset at which the line of `at` begins.
inline std::size_t line_begin(std::string_view text, std::size_t at) {
  return at == 0 ? 0 : text.rfind('\n', at - 1) + 1;  // In the first line, npos + 1 gives 0.
}

/// Returns the offset of the line break, LF or CRLF, at or after `at`, or the end of the text if there is none.
inline std::size_t end_of_line(std::string_view text, std::size_t at) {
  const std::size_t feed = text.find('\n', at);
  if (feed == std::string_view::npos) return text.size();
  return feed > at && text[feed - 1] == '\r' ? feed - 1 : feed;
}

/// Returns the offset of the line break before the line of `at`, or 0 in the first line.
inline std::size_t end_of_line_above(std::string_view text, std::size_t at) {
  const std::size_t begin = line_begin(text, at);
  if (begin == 0) return 0;
  return begin > 1 && text[begin - 2] == '\r' ? begin - 2 : begin - 1;
}

/// Returns the offset of the next line, or the end of the text if there is none.
inline std::size_t next_line(std::string_view text, std::size_t at) {
  return std::min(text.find('\n', at), text.size() - 1) + 1;
}

/// Returns the offset after the run of blanks that begins at `at`.
inline std::size_t after_blanks(std::string_view text, std::size_t at) {
  return std::min(text.find_first_not_of(" \t", at), text.size());
}

/// Returns the start of the run of blanks that ends at `at`.
inline std::size_t before_blanks(std::string_view text, std::size_t at) {
  return at == 0 ? 0 : text.find_last_not_of(" \t", at - 1) + 1;
}

/// Returns whether only blanks are before `at` in its line.
inline bool starts_line(std::string_view text, std::size_t at) {
  const std::size_t before = before_blanks(text, at);
  return before == 0 || text[before - 1] == '\n';
}

/// Returns whether this character is at the offset, which may be past the end.
inline bool has_at(std::string_view text, std::size_t at, char character) {
  return at < text.size() && text[at] == character;
}

/// Returns whether `at` is at a CR or LF, or at or past the end of the text.
inline bool is_end_of_line(std::string_view text, std::size_t at) {
  return at >= text.size() || text[at] == '\n' || text[at] == '\r';
}

/// Returns the blanks with which the line of `at` begins.
inline std::string_view indentation_at(std::string_view text, std::size_t at) {
  const std::size_t begin = line_begin(text, at);
  return text.substr(begin, after_blanks(text, begin) - begin);
}

/// Skips blanks, line breaks and comments, and returns the offset after them.
inline std::size_t next_token(std::string_view text, std::size_t at) {
  while (true) {
    at = std::min(text.find_first_not_of(" \t\r\n", at), text.size());
    if (!has_at(text, at, '#')) return at;
    at = end_of_line(text, at);
  }
}

/// Returns CRLF if the first line ends with it, and otherwise LF.
inline std::string_view line_break_of(std::string_view text) {
  return has_at(text, end_of_line(text, 0), '\r') ? "\r\n" : "\n";
}

}  // namespace planner::text
