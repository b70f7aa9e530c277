#pragma once
// Finds where a value begins and ends in a text whose language is not known. In doubt, a value is rather too long.
#include <cstddef>
#include <string_view>

namespace planner::docker {

/// The offsets of a value, without its quotes.
struct ValueBounds {
  std::size_t begin = 0;
  std::size_t end = 0;
};

constexpr bool is_quote_mark(char c) { return c == '"' || c == '\''; }

/// Returns the text in quotes at `at`, or else the word there. In a list of options or a connection string, a word
/// also ends before the next NAME=.
ValueBounds word_at(std::string_view text, std::size_t at);

/// Returns the text in quotes at `at`, or else the rest of the line without a comment.
ValueBounds rest_of_line_at(std::string_view text, std::size_t at);

/// Returns the text from `at` up to the closing `quote`. A null byte, which ends an argument, serves as a quote too.
ValueBounds up_to_quote(std::string_view text, std::size_t at, char quote);

/// Returns the argument after the one that ends at `end`: in a command line, in a list of any style, or after a null
/// byte. It is empty if there is none.
ValueBounds argument_after(std::string_view text, std::size_t end);

/// Returns the lines that are indented further than the one with the key at `key`, unless they are a mapping or a list.
/// With `is_block`, they are text in any case.
ValueBounds lines_below(std::string_view text, std::size_t key, bool is_block);

}  // namespace planner::docker
