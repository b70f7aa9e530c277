// Expands tabs to multiples of eight. If a line is too wide, it cuts the front until the caret is at two thirds of the
// width, and then the end.
#include "planner/output/findings/excerpt.hpp"

#include <algorithm>

#include "planner/base/text/visible_text.hpp"

namespace planner::findings {
namespace {

constexpr int kTab = 8;
constexpr std::string_view kCut = "...";
constexpr std::size_t kMostOfLine = 4096;  // read on either side of the caret; the rest could not be shown

struct Cell {
  std::string text;
  int column = 0;
  int columns = 1;
  std::size_t at = 0;
};

std::vector<Cell> lay_out(std::string_view line) {
  std::vector<Cell> cells;
  int column = 0;
  for (std::size_t at = 0; at < line.size();) {
    text::VisibleCharacter character = text::visible_character(line, at);
    if (line[at] == '\t') {
      character.columns = kTab - column % kTab;
      character.text.assign(static_cast<std::size_t>(character.columns), ' ');
    }
    cells.push_back({std::move(character.text), column, character.columns, at});
    column += character.columns;
    at += character.bytes;
  }
  cells.push_back({"", column, 0, line.size()});
  return cells;
}

int column_of(const std::vector<Cell>& cells, std::size_t at) {
  return std::ranges::find_if(cells, [at](const Cell& cell) { return cell.at >= at; })->column;
}

struct Window {
  int left = 0;           // first visible column
  int columns = 0;        // width of the terminal
  std::size_t caret = 0;  // offset of the cell above the caret
  bool front_missing = false;
};

/// Returns the cells in the window. The width counts the visible columns from the caret on.
Excerpt show(const std::vector<Cell>& cells, const Window& window) {
  const int dots = static_cast<int>(kCut.size());
  Excerpt excerpt;
  int shown = 0;
  if (window.left > 0 || window.front_missing) {
    excerpt.line = kCut;
    shown = dots;
  }
  for (const Cell& cell : cells) {
    if (cell.column < window.left) continue;
    const int rest = cells.back().column - cell.column;
    if (shown + cell.columns > window.columns - dots && rest > window.columns - shown) {
      excerpt.width = shown - excerpt.caret;
      excerpt.line += kCut;
      return excerpt;
    }
    if (cell.at == window.caret) excerpt.caret = shown;
    excerpt.line += cell.text;
    shown += cell.columns;
  }
  excerpt.width = shown - excerpt.caret;
  return excerpt;
}

/// Returns the parts of the passwords that lie in a line, with their offsets in it.
std::vector<docker::Password> passwords_between(std::span<const docker::Password> passwords, std::size_t begin,
                                                std::size_t end) {
  std::vector<docker::Password> parts;
  for (const docker::Password& each : passwords)
    if (const std::size_t from = std::max(each.at, begin), to = std::min(each.at + each.size, end); from < to)
      parts.push_back({from - begin, to - from});
  return parts;
}

/// Returns where an offset lies after masking. One inside a password moves to the start of the mask, or to its end.
std::size_t masked_offset(std::size_t offset, std::span<const docker::Password> passwords, bool is_end) {
  std::size_t moved = offset;
  for (const docker::Password& each : passwords) {
    if (each.at >= offset) break;
    const std::size_t passed = std::min(offset - each.at, each.size);
    moved = moved - passed + (passed == each.size || is_end ? docker::kMask.size() : 0);
  }
  return moved;
}

}  // namespace

Excerpt excerpt_at(const text::TextIndex& index, text::SourceRange where, int columns,
                   std::span<const docker::Password> passwords) {
  const std::string_view written = text::line_at(index, where.line);
  if (written.empty()) return {};
  const std::size_t start = text::offset_of(index, where.line, 1);
  const std::vector<docker::Password> in_line = passwords_between(passwords, start, start + written.size());
  const std::string whole = docker::masked(written, in_line);
  std::string_view line = whole;
  std::size_t from = masked_offset(text::offset_of(index, where.line, where.column) - start, in_line, false);
  std::size_t to = masked_offset(text::offset_of(index, where.line, where.column + std::max(where.length, 1)) - start,
                                 in_line, true);
  std::size_t skipped = from > kMostOfLine ? from - kMostOfLine : 0;
  while (skipped > 0 && (static_cast<unsigned char>(line[skipped]) & 0xC0U) == 0x80U) --skipped;
  line = line.substr(skipped, from - skipped + kMostOfLine);
  from -= skipped;
  to = std::clamp(to, skipped, skipped + line.size()) - skipped;

  const std::vector<Cell> cells = lay_out(line);
  const int caret = column_of(cells, from);
  const int dots = static_cast<int>(kCut.size());
  // The window moves to show the underlined text, up to a quarter of the width.
  const int wanted = caret + std::clamp(column_of(cells, to) - caret, 1, columns / 4);
  const int needed = std::max(cells.back().column, caret + 1);  // the caret may stand after the last character
  const bool from_start = skipped == 0 && (needed <= columns || wanted <= columns - dots);
  const int left = from_start ? 0 : caret - columns * 2 / 3;  // first visible column
  Excerpt excerpt = show(cells, {left, columns, from, skipped > 0});
  const int visible = excerpt.width;
  excerpt.width = std::max(std::min(column_of(cells, to) - caret, visible), 1);
  return excerpt;
}

}  // namespace planner::findings
