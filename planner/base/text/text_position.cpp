// Counts lines and columns, and checks for valid UTF-8. The check reads eight ASCII bytes at a time, since specs are
// almost pure ASCII.
//
// Question: which line and column, in code points, has the byte at an offset, and vice versa?
//
// Idea: store the offsets of all lines, and for every block of 128 bytes the number of code points before it. The
// number between two offsets is the difference of two such sums, corrected by counting in at most two blocks. So a file
// with one line of 4 MiB costs no more than one with short lines.
//
// Cost: linear once; then the logarithm of the number of lines, and counting 256 bytes. A code point begins at every
// byte that is not a continuation byte (10xxxxxx).
#include "planner/base/text/text_position.hpp"

#include <algorithm>
#include <cstdint>
#include <cstring>

#include "planner/base/text/utf8.hpp"

namespace planner::text {
namespace {

bool is_continuation(char c) { return (static_cast<unsigned char>(c) & 0xC0u) == 0x80u; }

bool eight_ascii(const char* bytes) {
  std::uint64_t word = 0;
  std::memcpy(&word, bytes, sizeof word);
  return (word & 0x8080808080808080u) == 0;
}

std::size_t line_start(std::string_view text, std::size_t at) {
  const std::size_t newline = at == 0 ? std::string_view::npos : text.rfind('\n', at - 1);
  return newline == std::string_view::npos ? 0 : newline + 1;
}

constexpr std::size_t kBlock = 128;

bool begins(char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U; }

/// A plain loop, for the tests count millions of characters without optimisation.
std::size_t count(std::string_view text) {
  std::size_t number = 0;
  for (const char c : text) number += begins(c) ? 1U : 0U;
  return number;
}

/// The number of code points before the offset.
std::size_t before(const TextIndex& index, std::size_t offset) {
  const std::size_t number = std::min(offset / kBlock, index.characters.size() - 1);
  return index.characters[number] + count(index.text.substr(number * kBlock, offset - number * kBlock));
}

/// The number of code points from `from` to `to`; most spans are short.
std::size_t between(const TextIndex& index, std::size_t from, std::size_t to) {
  if (index.is_ascii) return to - from;
  if (to - from < kBlock) return count(index.text.substr(from, to - from));
  return before(index, to) - before(index, from);
}

}  // namespace

int code_points(std::string_view text) {
  return static_cast<int>(std::count_if(text.begin(), text.end(), [](char c) { return !is_continuation(c); }));
}

int line_of(std::string_view text, std::size_t at) {
  const std::string_view before = text.substr(0, at);
  return 1 + static_cast<int>(std::count(before.begin(), before.end(), '\n'));
}

int column_of(std::string_view text, std::size_t at) {
  const std::size_t start = line_start(text, at);
  return 1 + code_points(text.substr(start, at - start));
}

std::optional<std::size_t> first_byte_not_utf8(std::string_view text) {
  std::size_t at = 0;
  while (at < text.size()) {
    if (at + 8 <= text.size() && eight_ascii(text.data() + at)) {
      at += 8;
      continue;
    }
    const Utf8Character character = character_at(text, at);
    if (!character.is_valid) return at;
    at += character.bytes;
  }
  return std::nullopt;
}

Finding syntax_finding(std::string_view text, std::string_view file, const Mistake& mistake) {
  const std::size_t at = std::min(mistake.at, text.size());
  const SourceRange where{line_of(text, at), column_of(text, at),
                          std::max(1, code_points(text.substr(at, mistake.length)))};
  return {"invalid-syntax", Severity::error, mistake.message, std::string(file), where, "", mistake.help};
}

bool is_ascii(std::string_view text) {
  while (text.size() >= sizeof(std::uint64_t) && eight_ascii(text.data())) text.remove_prefix(sizeof(std::uint64_t));
  return std::ranges::all_of(text, [](char c) { return static_cast<unsigned char>(c) < 0x80U; });
}

TextIndex index_text(std::string_view text) {
  TextIndex index{text, {0}, {0}, is_ascii(text)};
  index.lines.reserve(1 + static_cast<std::size_t>(std::ranges::count(text, '\n')));  // growing takes twice as much
  for (std::size_t at = text.find('\n'); at != std::string_view::npos; at = text.find('\n', at + 1))
    index.lines.push_back(at + 1);
  for (std::size_t at = 0; at + kBlock <= text.size(); at += kBlock)
    index.characters.push_back(index.characters.back() + (index.is_ascii ? kBlock : count(text.substr(at, kBlock))));
  return index;
}

SourceRange range_at(const TextIndex& index, std::size_t offset, std::size_t bytes) {
  offset = std::min(offset, index.text.size());
  const auto next = std::ranges::upper_bound(index.lines, offset);
  const auto line = static_cast<int>(next - index.lines.begin());
  const std::size_t start = *(next - 1);
  const std::size_t end = start + line_at(index, line).size();
  const std::size_t last = offset >= end ? offset : std::min(end, offset + bytes);
  return {line, static_cast<int>(between(index, start, offset)) + 1,
          std::max(static_cast<int>(between(index, offset, last)), 1)};
}

std::string_view line_at(const TextIndex& index, int line) {
  if (line < 1 || static_cast<std::size_t>(line) > index.lines.size()) return {};
  const auto number = static_cast<std::size_t>(line);
  const std::size_t start = index.lines[number - 1];
  const std::size_t end = number < index.lines.size() ? index.lines[number] - 1 : index.text.size();
  std::string_view text = index.text.substr(start, end - start);
  if (text.ends_with('\r')) text.remove_suffix(1);
  return text;
}

std::size_t offset_of(const TextIndex& index, int line, int column) {
  if (line < 1 || static_cast<std::size_t>(line) > index.lines.size()) return index.text.size();
  const std::size_t start = index.lines[static_cast<std::size_t>(line) - 1];
  if (column <= 1) return start;
  const std::size_t end = start + line_at(index, line).size();
  const std::size_t wanted = before(index, start) + static_cast<std::size_t>(std::max(column, 1)) - 1;
  // The last block that begins before or at the requested code point.
  const auto next = std::ranges::upper_bound(index.characters, wanted);
  std::size_t at = static_cast<std::size_t>(next - index.characters.begin() - 1) * kBlock;
  std::size_t seen = index.characters[at / kBlock];
  if (at < start) {
    at = start;
    seen = before(index, start);
  }
  for (; at < end; ++at)
    if (begins(index.text[at]) && seen++ == wanted) return at;
  return end;
}

}  // namespace planner::text
