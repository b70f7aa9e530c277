#pragma once
// Converts byte offsets to lines and columns (in code points) and back, and checks for valid UTF-8. With an index the
// conversion is fast even for very long lines.
#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "planner/base/text/finding.hpp"
#include "planner/base/text/source_range.hpp"

namespace planner::text {

/// The number of code points in UTF-8 text.
int code_points(std::string_view text);

/// Line of the byte at `at`, from 1; linear in `at`.
int line_of(std::string_view text, std::size_t at);

/// Column of the byte at `at` in its line, from 1, in code points.
int column_of(std::string_view text, std::size_t at);

/// Offset of the first invalid UTF-8 byte; nullopt if there is none. Surrogates and overlong forms are invalid.
std::optional<std::size_t> first_byte_not_utf8(std::string_view text);

/// A syntax error at its line and column.
Finding syntax_finding(std::string_view text, std::string_view file, const Mistake& mistake);

/// A view of the text with the positions of its lines and characters. Construction is linear in the text.
struct TextIndex {
  std::string_view text;
  std::vector<std::size_t> lines;       // offset of each line; never empty
  std::vector<std::size_t> characters;  // number of code points before each block of 128 bytes
  bool is_ascii = false;                // each byte is a code point
};

bool is_ascii(std::string_view text);

TextIndex index_text(std::string_view text);

/// Line and column of an offset, and the width of the next `bytes` bytes: at least 1, on one line.
SourceRange range_at(const TextIndex& index, std::size_t offset, std::size_t bytes);

/// The line without its line break; empty if it does not exist.
std::string_view line_at(const TextIndex& index, int line);

/// Offset of a column in its line, limited to the end of the line.
std::size_t offset_of(const TextIndex& index, int line, int column);

}  // namespace planner::text
