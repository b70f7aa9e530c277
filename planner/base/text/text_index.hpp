#pragma once
// Converts offsets in a text to lines and columns and back, fast even for very long lines.
#include <cstddef>
#include <string_view>
#include <vector>

#include "planner/base/text/source_range.hpp"

namespace planner::text {

/// A view of the text with the positions of its lines and characters. Construction is linear in the text.
struct TextIndex {
  std::string_view text;
  std::vector<std::size_t> lines;       // offset of each line; never empty
  std::vector<std::size_t> characters;  // number of code points before each block of 128 bytes
};

TextIndex index_text(std::string_view text);

/// Line and column of an offset, and the width of the next `bytes` bytes: at least 1, on one line.
SourceRange range_at(const TextIndex& index, std::size_t offset, std::size_t bytes);

/// The line without its line break; empty if it does not exist.
std::string_view line_at(const TextIndex& index, int line);

/// Offset of a column in its line, limited to the end of the line.
std::size_t offset_of(const TextIndex& index, int line, int column);

}  // namespace planner::text
