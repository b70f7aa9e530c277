#pragma once
// Scans the tokens of a TOML text without validating them. The scan measures the nesting and size of a text before the
// toml++ parser gets it, and finds the context of a syntax error. Its state is correct up to the first error. All
// positions are byte offsets.
#include <cstddef>
#include <string_view>
#include <vector>

namespace planner::toml_text {

/// Covers the bytes from `begin` up to, but not including, `end`.
struct ByteRange {
  std::size_t begin = 0;
  std::size_t end = 0;
};

/// A `name` is one part of a key or header. `opening` and `closing` are the brackets of lists and inline tables.
enum class Token { none, header_start, header_end, name, dot, equals, value, comma, opening, closing };

/// Records the position of a bracket that is not closed yet, and the nesting depth inside it.
struct OpenBracket {
  std::size_t at = 0;
  int depth = 0;
};

/// Holds the state of a scan. A statement is a header such as `[a.b]`, or a `key = value` outside any inline table.
struct TokenScan {
  std::string_view text;
  /// The scan continues at this offset.
  std::size_t at = 0;
  /// The first line of the current statement begins here.
  std::size_t statement = 0;
  /// If the statement is a header, it must end with this: "]" or "]]".
  std::string_view header_end;
  /// The statement's latest token, apart from comments, is of this kind.
  Token last = Token::none;
  /// The range covers that token.
  ByteRange token;
  /// The range covers the latest key, with all its dotted parts.
  ByteRange key;
  /// The key a.b has two parts.
  int key_parts = 0;
  /// These lists and inline tables are open. The outermost comes first.
  std::vector<OpenBracket> open;
  /// The table of the latest header has this nesting depth.
  int header_depth = 0;
  /// Each part of a key and each bracket adds one to the nesting depth.
  int depth = 0;
  /// Counts the values so far, including lists and the tables that headers and dotted keys imply.
  std::size_t values = 0;
};

/// Moves over one token, comment, blank or line break. The scan must not be at the end of its text.
void scan_next(TokenScan& scan);

/// Scans all tokens that begin before `end`.
TokenScan scan_before(std::string_view text, std::size_t end);

/// Returns the bracket of the innermost open list or inline table, or '\0'.
char open_bracket(const TokenScan& scan);

/// Returns whether a word or string at this point is part of a key.
bool expects_name(const TokenScan& scan);

/// Returns the part of `scan.text` that the range covers.
std::string_view text_in(const TokenScan& scan, const ByteRange& stretch);

/// Returns the end of the value without quotes at `at`, or `at` itself if there is none. A date and a time with one
/// space between them are one value.
std::size_t end_of_bare_value(std::string_view text, std::size_t at);

struct StringExtent {
  /// The string ends after its closing quotes or, if it has none, at the end of the line or text.
  std::size_t end = 0;
  bool closed = false;
  /// The string is in """ or '''.
  bool multiline = false;
};

/// Finds the string whose first quote is at `at`. Considers only quotes and backslashes.
StringExtent string_extent(std::string_view text, std::size_t at);

}  // namespace planner::toml_text
