// Also finds the end of a string that toml++ refuses later.
#include "planner/base/toml_text/string_syntax.hpp"

#include "planner/base/toml_text/character.hpp"

namespace planner::toml_text {
namespace {

StringExtent multiline_extent(std::string_view text, std::size_t at) {
  const char quote = text[at];
  std::size_t i = at + 3;
  while (i < text.size()) {
    if (text[i] == '\\' && quote == '"') {
      i += 2;
    } else if (text[i] == quote && peek(text, i + 1) == quote && peek(text, i + 2) == quote) {
      i += 3;
      // Up to two further quotes belong to the string itself.
      for (int extra = 0; extra < 2 && peek(text, i) == quote; ++extra) ++i;
      return {i, true, true};
    } else {
      ++i;
    }
  }
  return {text.size(), false, true};
}

}  // namespace

StringExtent string_extent(std::string_view text, std::size_t at) {
  const char quote = text[at];
  if (peek(text, at + 1) == quote && peek(text, at + 2) == quote) return multiline_extent(text, at);
  std::size_t i = at + 1;
  while (i < text.size() && text[i] != '\n') {
    if (text[i] == quote) return {i + 1, true, false};
    // A backslash escapes a quote, but never the end of the line.
    const bool hides = text[i] == '\\' && quote == '"' && i + 1 < text.size() && text[i + 1] != '\n';
    i += hides ? 2u : 1u;
  }
  if (i > at + 1 && text[i - 1] == '\r') --i;
  return {i, false, false};
}

}  // namespace planner::toml_text
