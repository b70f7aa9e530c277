#pragma once
// Walks over the tokens of TOML without judging them. It measures a text before toml++ gets it, and it tells what
// surrounds the position of an error. Its state is right as far as the text is valid.
#include <cstddef>
#include <string_view>
#include <vector>

namespace planner::toml_text {

struct Stretch {
  std::size_t begin = 0;
  std::size_t end = 0;
};

enum class Token { none, header_start, header_end, name, dot, equals, value, comma, opening, closing };

struct OpenBracket {
  std::size_t at = 0;
  int depth = 0;
};

struct TokenScan {
  std::string_view text;
  std::size_t at = 0;
  std::size_t statement = 0;      // the start of the line on which the current header or key begins
  std::string_view header_end;    // "]" or "]]" if the statement is a header
  Token last = Token::none;       // the last token of the statement, apart from comments
  Stretch token;                  // where that token is
  Stretch key;                    // the last key, with all its parts
  int key_parts = 0;              // a.b has two
  std::vector<OpenBracket> open;  // lists and inline tables, the outermost first
  int header_depth = 0;           // of the table that the last header began
  int depth = 0;                  // each part of a key and each bracket adds one
  std::size_t values = 0;         // with lists and tables; each part of a header or of a dotted key is a table
};

/// Moves over one token, comment, blank or line break. The scan must not be at the end of its text.
void scan_next(TokenScan& scan);

/// Scans all tokens that begin before `end`.
TokenScan scan_before(std::string_view text, std::size_t end);

/// Returns the bracket of the innermost open list or inline table, or '\0'.
char open_bracket(const TokenScan& scan);

/// Returns whether a word or string at this point is part of a key.
bool expects_name(const TokenScan& scan);

std::string_view text_in(const TokenScan& scan, const Stretch& stretch);

/// Returns the end of the value without quotes at `at`, or `at` itself if there is none. A date and a time with one
/// space between them are one value.
std::size_t end_of_bare_value(std::string_view text, std::size_t at);

struct StringExtent {
  std::size_t end = 0;  // after the closing quotes; if unclosed, the end of the line or text
  bool closed = false;
  bool multiline = false;  // in """ or '''
};

/// Finds the string whose first quote is at `at`. Considers only quotes and backslashes.
StringExtent string_extent(std::string_view text, std::size_t at);

}  // namespace planner::toml_text
