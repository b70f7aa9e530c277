#include "planner/base/text/visible_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/base/text/utf8.hpp"

namespace planner::text {
namespace {

struct Range {
  char32_t first = 0;
  char32_t last = 0;
};

// C0, DEL and C1; soft hyphen; zero-width spaces; direction marks, embeddings and overrides; line and paragraph
// separators; byte order mark; what is no character, which XML refuses; tags.
// https://www.unicode.org/reports/tr36/#Bidirectional_Text_Spoofing
constexpr std::array<Range, 11> kHidden{{{0x00, 0x1F},
                                         {0x7F, 0x9F},
                                         {0xAD, 0xAD},
                                         {0x61C, 0x61C},
                                         {0x180E, 0x180E},
                                         {0x200B, 0x200F},
                                         {0x2028, 0x202E},
                                         {0x2060, 0x206F},
                                         {0xFEFF, 0xFEFF},
                                         {0xFFFE, 0xFFFF},
                                         {0xE0000, 0xE0FFF}}};

bool is_hidden(char32_t c) {
  return std::ranges::any_of(kHidden, [c](const Range& range) { return c >= range.first && c <= range.last; });
}

/// Returns the number of leading characters that take one byte and one column each.
std::size_t printable_ascii_prefix(std::string_view text) {
  const auto is_plain = [](char c) { return c >= ' ' && c <= '~'; };
  return static_cast<std::size_t>(std::ranges::find_if_not(text, is_plain) - text.begin());
}

VisibleCharacter written_out(std::string text, std::size_t bytes) {
  const int columns = static_cast<int>(text.size());
  return {std::move(text), columns, bytes};
}

}  // namespace

VisibleCharacter visible_character(std::string_view text, std::size_t at) {
  if (at >= text.size()) return {"", 0, 0};
  if (text[at] == '\t') return {" ", 1, 1};
  const auto [code, bytes, is_valid] = character_at(text, at);
  if (!is_valid) return written_out(fmt::format("<0x{:02X}>", static_cast<unsigned char>(text[at])), 1);
  if (is_hidden(code)) return written_out(fmt::format("<U+{:04X}>", static_cast<std::uint32_t>(code)), bytes);
  return {std::string(text.substr(at, bytes)), terminal_columns(code), bytes};
}

std::string visible_text(std::string_view text) {
  std::string result(text.substr(0, printable_ascii_prefix(text)));
  for (std::size_t at = result.size(); at < text.size();) {
    const VisibleCharacter character = visible_character(text, at);
    result += text[at] == '\t' ? "<U+0009>" : character.text;
    at += character.bytes;
  }
  return result;
}

int width_of(std::string_view text) {
  const std::size_t plain = printable_ascii_prefix(text);
  int width = static_cast<int>(plain);
  for (std::size_t at = plain; at < text.size();) {
    const VisibleCharacter character = visible_character(text, at);
    width += character.columns;
    at += character.bytes;
  }
  return width;
}

namespace {

/// Where the word that begins at `at` ends. A number and its unit are one word: "80 s".
std::size_t end_of_word(std::string_view text, std::size_t at) {
  constexpr std::array<std::string_view, 5> kUnits{"s", "ms", "min", "h", "%"};
  const std::size_t end = std::min(text.find(' ', at), text.size());
  if (end == at || end == text.size() || text[end - 1] < '0' || text[end - 1] > '9') return end;
  const std::size_t next_end = std::min(text.find(' ', end + 1), text.size());
  const std::string_view next = text.substr(end + 1, next_end - end - 1);
  return std::ranges::count(kUnits, next.substr(0, next.find_first_of(".,;:)"))) > 0 ? next_end : end;
}

}  // namespace

std::vector<std::string> wrap(std::string_view text, int width) {
  std::vector<std::string> lines(1);
  int used = 0;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end = end_of_word(text, at);
    const std::string_view word = text.substr(at, end - at);
    at = end + 1;
    if (word.empty()) continue;
    const int columns = width_of(word);
    if (used > 0 && used + 1 + columns > width) {
      lines.emplace_back();
      used = 0;
    }
    if (used > 0) lines.back() += ' ';
    used += columns + (used > 0 ? 1 : 0);
    lines.back() += word;
  }
  return lines;
}

}  // namespace planner::text
