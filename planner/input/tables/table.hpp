#pragma once
// Parses text tables that users paste, whose alignment may be lost. It splits lines into words, finds the columns in a
// heading line, and assigns the words of a row to those columns. "Marks" are the punctuation, arrows and emoji that
// people and Markdown put around a word.
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace planner::tables {

struct Word {
  /// The text has no marks around it, so it is empty if the word consists only of marks.
  std::string text;
  /// The view shows the word as it stands in the line.
  std::string_view raw;
  /// The position counts characters from the start of the line. In CSV, it is the index of the field.
  int start = 0;
  /// More than a single space precedes the word.
  bool after_gap = false;
};

using Words = std::span<const Word>;

/// Splits a line at whitespace of any kind, bars, backticks, and the literal escapes \n and \t.
std::vector<Word> words_of(std::string_view line);

/// Works like words_of(), but drops the words that are only marks, such as "*", "<--" and "-----".
std::vector<Word> bare_words_of(std::string_view line);

/// Returns the start of the line, with any marks, up to the first place where words_of() would split it.
std::string_view first_raw_word(std::string_view line);

/// Joins the `text` of the words with single spaces.
std::string text_of(Words words);

struct Column {
  std::string heading;
  /// The caller chooses this number to identify the column; -1 means that the heading is not known.
  int meaning = -1;
  /// This predicate says whether a non-empty cell is valid in the column. If it is null, every cell is.
  bool (*holds)(Words cell) = nullptr;
  bool may_be_empty = true;
  /// A cell has at most this many words. The limit applies only to rows that are not aligned with the heading.
  std::size_t most_words = 1;
  /// The heading begins at this position, counted like Word::start.
  int start = 0;
};

/// Returns a key for comparing headings, without case, spaces and punctuation: "Availability Zone" and
/// "availability_zone" have the same key.
std::string heading_key(std::string_view heading);

/// Splits a heading line into columns. A title of one or two words that matches a column of `known` gives a copy of
/// that column, and any other title gives a copy of `other`.
std::vector<Column> columns_of(Words heading, std::span<const Column> known, const Column& other);

/// Returns one cell for each column of an aligned row. The result is empty unless each word begins under a heading or
/// continues a cell, and each cell is valid in its column.
std::vector<Words> cells_by_position(Words row, std::span<const Column> columns);

struct RowFit {
  std::vector<Words> cells{};  // Each column has one cell. The list is empty if the row does not fit.
  std::string why_not{};       // This clause says why the row does not fit: "it lacks its STATUS".
};

/// Splits a row into cells, first with cells_by_position(). If that fails, it tries all assignments that keep the words
/// in order, and succeeds if exactly one of them makes every cell valid.
RowFit fit_row(Words row, std::span<const Column> columns);

}  // namespace planner::tables
