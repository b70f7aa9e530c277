#pragma once
// Reads CSV row by row, with the quoting of RFC 4180 and any separator, such as a comma, a semicolon or whitespace.
#include <string_view>
#include <vector>

#include "planner/input/tables/table.hpp"

namespace planner::tables {

/// Acts as a cursor in the text, and describes the row that was read last.
struct CsvReader {
  std::string_view rest;        // This part of the text is not read yet.
  char separator = ',';         // A space stands for any run of spaces and tabs.
  int line = 0, next_line = 1;  // The last row began in `line`, and the next one begins in `next_line`.
  bool unclosed = false;        // A quote in the last row is never closed.
  bool is_comment = false;      // The last row begins with #.
  int width = 0;                // If `has_separator` is set, the last row has this many fields, including empty ones.
  bool has_separator = false;   // The last row contains the separator. Otherwise it was split at whitespace.

  /// Returns the non-empty fields of the next row that has any, each as a Word with its text and its index in the row,
  /// or nothing at the end. Fields are unquoted and trimmed, but keep any other punctuation.
  std::vector<Word> take_row();
};

}  // namespace planner::tables
