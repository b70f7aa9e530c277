// Scans strings and tokens. Also finds the end of a string that toml++ refuses later. Outside of strings, only the
// brackets and the previous token decide what a character means.
#include "planner/base/toml_text/token_scan.hpp"

#include <algorithm>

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

std::size_t end_of_word(std::string_view text, std::size_t at) {
  constexpr std::string_view kEnds = " \t\r\n,]}#=;\"'[{";
  while (at < text.size() && (is_bare_key(text[at]) || kEnds.find(text[at]) == std::string_view::npos)) ++at;
  return at;
}

Token scan_name(TokenScan& scan) {
  const bool header = !scan.header_end.empty();
  if (scan.last != Token::dot) {
    scan.key.begin = scan.token.begin;
    scan.key_parts = 0;
    if (!header) scan.depth = scan.open.empty() ? scan.header_depth : scan.open.back().depth;
  }
  scan.key.end = scan.at;
  ++scan.key_parts;
  ++scan.depth;
  if (header) scan.header_depth = scan.depth;
  if (header || scan.last == Token::dot) ++scan.values;
  return Token::name;
}

Token scan_word_or_string(TokenScan& scan) {
  const std::size_t begin = scan.token.begin;
  const bool name = expects_name(scan);
  if (scan.text[begin] == '"' || scan.text[begin] == '\'') {
    scan.at = string_extent(scan.text, begin).end;
  } else if (name) {
    while (is_bare_key(peek(scan.text, scan.at))) ++scan.at;
  } else {
    scan.at = std::max(scan.at, end_of_bare_value(scan.text, begin));
  }
  if (name) return scan_name(scan);
  ++scan.values;
  return Token::value;
}

Token scan_opening(TokenScan& scan, char bracket) {
  if (bracket == '[' && scan.last == Token::none) {
    const bool list = peek(scan.text, scan.at) == '[';
    if (list) ++scan.at;
    scan.header_end = list ? "]]" : "]";
    scan.depth = list ? 1 : 0;
    return Token::header_start;
  }
  ++scan.values;
  scan.open.push_back({scan.token.begin, ++scan.depth});
  return Token::opening;
}

Token scan_closing(TokenScan& scan) {
  if (!scan.open.empty()) {
    scan.depth = scan.open.back().depth - 1;
    scan.open.pop_back();
    return Token::closing;
  }
  if (scan.header_end.empty() || !scan.text.substr(scan.token.begin).starts_with(scan.header_end)) return scan.last;
  scan.at = scan.token.begin + scan.header_end.size();
  return Token::header_end;
}

Token scan_token(TokenScan& scan, char first) {
  if (first == '[' || first == '{') return scan_opening(scan, first);
  if (first == ']' || first == '}') return scan_closing(scan);
  if (first == '=') return Token::equals;
  if (first == ',') return Token::comma;
  if (first == '.' && expects_name(scan)) return Token::dot;
  return scan_word_or_string(scan);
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

void scan_next(TokenScan& scan) {
  const char c = scan.text[scan.at++];
  if (c == '#') {
    scan.at = std::min(scan.text.find('\n', scan.at), scan.text.size());
  } else if (c == '\n' && scan.open.empty()) {
    scan.statement = scan.at;
    scan.header_end = {};
    scan.last = Token::none;
  } else if (!is_blank(c) && c != '\r' && c != '\n') {
    scan.token.begin = scan.at - 1;
    scan.last = scan_token(scan, c);
    scan.token.end = scan.at;
  }
}

TokenScan scan_before(std::string_view text, std::size_t end) {
  TokenScan scan;
  scan.text = text;
  while (scan.at < std::min(end, text.size())) scan_next(scan);
  return scan;
}

char open_bracket(const TokenScan& scan) { return scan.open.empty() ? '\0' : scan.text[scan.open.back().at]; }

bool expects_name(const TokenScan& scan) {
  if (scan.last == Token::opening || scan.last == Token::comma) return open_bracket(scan) == '{';
  return scan.last == Token::none || scan.last == Token::header_start || scan.last == Token::name ||
         scan.last == Token::dot;
}

std::string_view text_in(const TokenScan& scan, const ByteRange& stretch) {
  return scan.text.substr(stretch.begin, stretch.end - stretch.begin);
}

std::size_t end_of_bare_value(std::string_view text, std::size_t at) {
  const std::size_t end = end_of_word(text, at);
  const bool date = end == at + 10 && text[at + 4] == '-' && text[at + 7] == '-';
  const bool time = peek(text, end) == ' ' && is_digit(peek(text, end + 1)) && peek(text, end + 3) == ':';
  return date && time ? end_of_word(text, end + 1) : end;
}

}  // namespace planner::toml_text
