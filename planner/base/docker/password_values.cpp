#include "planner/base/docker/password_values.hpp"

#include <algorithm>

#include "planner/base/docker/variables.hpp"
#include "planner/base/text/text_lines.hpp"

namespace planner::docker {
namespace {

constexpr std::string_view kEndsOfWord{" \t\r\n\0", 5};
constexpr std::string_view kEndsOfLine{"\r\n\0", 3};

bool is_one_of(std::string_view text, std::size_t at, std::string_view characters) {
  return at < text.size() && characters.find(text[at]) != std::string_view::npos;
}

bool begins_next_setting(std::string_view text, std::size_t at) {
  if (!is_one_of(text, at, ",;&")) return false;
  std::size_t end = at + 1;
  while (end < text.size() && in_variable(text[end])) ++end;
  return end > at + 1 && text::has_at(text, end, '=') && !is_one_of(text, end + 1, kEndsOfWord);
}

/// Returns whether the line at `at` begins with "key:".
bool begins_with_key(std::string_view text, std::size_t at) {
  const std::size_t end = std::min(text.find_first_of(kEndsOfWord, at), text.size());
  return end > at && text[end - 1] == ':';
}

/// A quote inside another one may have a backslash before it.
bool opens_quote(std::string_view text, std::size_t at) {
  return is_one_of(text, at + (text::has_at(text, at, '\\') ? 1 : 0), "\"'");
}

ValueBounds in_quotes(std::string_view text, std::size_t at) {
  if (text[at] == '\\') {
    const ValueBounds whole = up_to_quote(text, at + 2, '\n');
    const std::size_t length = text.substr(whole.begin, whole.end - whole.begin).find(text.substr(at, 2));
    return {whole.begin, length == std::string_view::npos ? whole.end : whole.begin + length};
  }
  // YAML doubles a single quote inside single quotes, and TOML has triple quotes.
  std::size_t begin = at + 1;
  while (text::has_at(text, begin, text[at])) ++begin;
  const bool is_empty = begin == at + 2 && (begin == text.size() || !in_variable(text[begin]));
  return is_empty ? ValueBounds{begin, begin} : up_to_quote(text, begin, text[at]);
}

}  // namespace

ValueBounds up_to_quote(std::string_view text, std::size_t at, char quote) {
  std::size_t end = at;
  for (; end < text.size() && text[end] != '\0' && (text[end] != '\n' || quote == '\0'); ++end) {
    const bool is_doubled =
        quote == '\'' && text.substr(end).starts_with("''") && end + 2 < text.size() && in_variable(text[end + 2]);
    if (is_doubled || (quote == '"' && text[end] == '\\' && end + 1 < text.size() && text[end + 1] != '\0'))
      ++end;
    else if (text[end] == quote)
      break;
  }
  return {at, end};
}

ValueBounds word_at(std::string_view text, std::size_t at) {
  if (opens_quote(text, at)) return in_quotes(text, at);
  std::size_t end = at, kept = at;  // The braces of a variable end at `kept`.
  for (int depth = 0; end < text.size() && !is_one_of(text, end, depth > 0 ? kEndsOfLine : kEndsOfWord); ++end) {
    if (text.substr(end).starts_with("${")) ++depth;
    if (depth > 0 && text[end] == '}' && --depth == 0) kept = end + 1;
    const bool closes_item = is_quote_mark(text[end]) && is_one_of(text, end + 1, ",]}");
    if (depth == 0 && (closes_item || begins_next_setting(text, end))) break;
  }
  while (end > kept && is_one_of(text, end - 1, "\"'\\,;)]}")) --end;
  return {at, end};
}

ValueBounds rest_of_line_at(std::string_view text, std::size_t at) {
  if (opens_quote(text, at)) return in_quotes(text, at);
  std::string_view rest = text.substr(at, text.find_first_of(kEndsOfLine, at) - at);
  rest = rest.substr(0, rest.find(" #"));
  return {at, at + rest.find_last_not_of(" \t;,") + 1};
}

ValueBounds argument_after(std::string_view text, std::size_t end) {
  if (text::has_at(text, end, '\0')) return up_to_quote(text, end + 1, '\0');
  std::size_t at = end;
  while (is_one_of(text, at, "\"'\\")) ++at;
  if (!is_one_of(text, at, ", \t\r\n")) return {end, end};
  at = text::after_blanks(text, at + (text[at] == ',' ? 1 : 0));
  if (text::has_at(text, at, '\\') && text::is_end_of_line(text, at + 1)) ++at;
  if (text::is_end_of_line(text, at) || text.substr(at).starts_with("# ")) {
    constexpr std::size_t kMostSkipped = 2000;  // This limit keeps the time linear.
    at = text::next_token(text.substr(0, at + kMostSkipped), at);
    if (text.substr(at).starts_with("- ")) return rest_of_line_at(text, text::after_blanks(text, at + 1));
    if (begins_with_key(text, at)) return {end, end};
  }
  return is_one_of(text, at, "&|;<>") && is_one_of(text, at + 1, "&| /") ? ValueBounds{end, end} : word_at(text, at);
}

ValueBounds lines_below(std::string_view text, std::size_t key, bool is_block) {
  const std::size_t indentation = key - text::line_begin(text, key);
  ValueBounds lines;
  for (std::size_t line = text::next_line(text, key); line < text.size(); line = text::next_line(text, line)) {
    const std::size_t first = text::after_blanks(text, line);
    if (text::is_end_of_line(text, first)) continue;
    const bool is_structure = begins_with_key(text, first) || is_one_of(text, first, "-#{[");
    if (first - line <= indentation || (!is_block && is_structure)) break;
    if (lines.begin == 0) lines.begin = first;
    lines.end = text::end_of_line(text, first);
  }
  return lines;
}

}  // namespace planner::docker
