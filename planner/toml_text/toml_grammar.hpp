#pragma once
// TOML's grammar for keys and values. Each function reads from `at` and moves it behind what it read. It returns false
// after recording a mistake.
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/text/mistake.hpp"
#include "planner/toml_text/redefinition.hpp"

namespace planner::toml_text {

struct Grammar {
  std::string_view text;
  std::size_t at = 0;
  std::size_t zone_end = 0;              // on a one-line zone: its closing brace; otherwise 0
  std::optional<text::Mistake> mistake;  // a syntax error, which ends the statement
  std::vector<text::Mistake> clashes;    // duplicate names; reading continues
  Declarations declared;
  std::vector<KeyPart> key;  // the last key
  std::size_t values = 0;    // so far, with lists and tables; each part of a header or of a dotted key is a table
};

/// The maximum depth of nested tables and lists, including the parts of headers and keys. Later stages recurse this
/// deep.
constexpr int kDeepest = 100;

bool fail(Grammar& grammar, std::size_t at, std::size_t length, std::string message, std::string help = "");
bool fail_here(Grammar& grammar, std::string message, std::string help = "");

/// The character at `at`, '\0' after the end.
char here(const Grammar& grammar);
bool at_line_end(const Grammar& grammar);
bool at_zone_end(const Grammar& grammar);
bool begins_key(const Grammar& grammar);

/// Describes the text at `at` for a message.
std::string found(const Grammar& grammar);

void skip_blanks(Grammar& grammar);

/// Skips a comment, up to the end of its line.
bool read_comment(Grammar& grammar);

bool read_string(Grammar& grammar);

/// Reads a.b."c d" into Grammar::key, and skips the blanks after it.
bool read_key(Grammar& grammar);

/// The text of the last key.
std::string_view key_text(const Grammar& grammar);

/// Reads a value of the key declared as `leaf`, or an element of it.
bool read_value(Grammar& grammar, int leaf, int depth);

/// Reads = and a value for the last key, which belongs to `table`; `depth` is that of the table.
bool read_assignment(Grammar& grammar, int table, int depth);

}  // namespace planner::toml_text
