#include "planner/base/text/checksums.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <utility>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/byte_order_mark.hpp"
#include "planner/base/text/sha1.hpp"

namespace planner::text {
namespace {

constexpr std::string_view kBlanksOfLine = " \t\r";

std::string_view without_last_blanks(std::string_view line) {
  return line.substr(0, line.find_last_not_of(kBlanksOfLine) + 1);
}

/// A comment begins with a # that follows a blank and is not in quotes. `quote` is the one that stays open.
std::string_view before_comment(std::string_view line, char& quote) {
  if (line.find('\r') != std::string_view::npos) return line;  // It may be many lines.
  for (std::size_t at = 0; at < line.size(); ++at) {
    const char letter = line[at];
    if (quote == '"' && letter == '\\')
      ++at;
    else if (letter == quote)
      quote = '\0';
    else if (quote == '\0' && (letter == '"' || letter == '\'') && (at == 0 || !is_ascii_alnum(line[at - 1])))
      quote = letter;
    else if (quote == '\0' && letter == '#' && (at == 0 || line[at - 1] == ' ' || line[at - 1] == '\t'))
      return without_last_blanks(line.substr(0, at));
  }
  return line;
}

/// In the lines below `command: |`, a # is text.
bool begins_block_of_text(std::string_view line) {
  line = line.substr(0, line.find_last_not_of("+-0123456789") + 1);
  return line.ends_with(" |") || line.ends_with(" >");
}

}  // namespace

std::string hash_of(std::string_view content) {
  constexpr std::uint64_t kOffset = 14695981039346656037ULL, kPrime = 1099511628211ULL;
  constexpr std::size_t kDigits = 12;
  std::uint64_t hash = kOffset;
  for (const char letter : content) hash = (hash ^ static_cast<unsigned char>(letter)) * kPrime;
  return fmt::format("{:016x}", hash).substr(0, kDigits);
}

std::string without_comments(std::string_view bytes, ImageLines images) {
  constexpr std::size_t kNoBlock = std::string_view::npos;
  std::string whole(without_byte_order_mark(bytes)), kept;
  std::size_t block_indent = kNoBlock, empty_lines = 0;
  for (std::string_view rest = whole; !rest.empty();) {
    std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
    line = without_last_blanks(line);
    if (line.empty()) {
      ++empty_lines;
      continue;
    }
    const std::size_t indent = line.find_first_not_of(' ');
    if (indent <= block_indent) {
      char quote = '\0';
      empty_lines = 0;
      line = before_comment(line, quote);
      block_indent = quote != '\0' || begins_block_of_text(line) ? indent : kNoBlock;
      if (line.empty() || (images == ImageLines::ignored && line.substr(indent).starts_with("image:"))) continue;
    }
    kept.append(std::exchange(empty_lines, 0), '\n').append(line).push_back('\n');
  }
  return kept;
}

std::string source_checksum(std::string_view bytes) {
  constexpr std::size_t kDigits = 8;
  return sha1_of(without_comments(bytes)).substr(0, kDigits);
}

}  // namespace planner::text
