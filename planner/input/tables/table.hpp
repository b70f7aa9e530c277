#pragma once
// Tables as people paste them: the words of a line, the columns that a heading names, and the cells of a row.
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace planner::tables {

struct Word {
  std::string text;        // without the marks that people and Markdown put around it; empty if it is only marks
  std::string_view raw;    // as it stands in the line
  int start = 0;           // in characters from the start of the line; in CSV, the number of the field
  bool after_gap = false;  // more than a single blank is in front of it
};

using Words = std::span<const Word>;

/// Blanks of any kind, bars, backticks, and the escapes for a line end or a tab separate words.
std::vector<Word> words_of(std::string_view line);

/// The same without the words that are only marks, such as "*", "<--" and rulers.
std::vector<Word> bare_words_of(std::string_view line);

/// What the line has before its first separator.
std::string_view first_raw_word(std::string_view line);

/// The texts with single blanks between them.
std::string text_of(Words words);

struct Column {
  std::string heading;
  int meaning = -1;                     // a number of the caller's; -1: the heading is not known
  bool (*holds)(Words cell) = nullptr;  // whether this can be a cell that is not empty; null: anything can
  bool may_be_empty = true;
  std::size_t most_words = 1;  // where the position of the words does not tell
  int start = 0;               // as Word::start
};

/// A heading without case, blanks and punctuation: "Availability Zone" and "availability_zone" are one.
std::string heading_key(std::string_view heading);

/// A heading of one or two words is one of `known`, or else a column like `other`.
std::vector<Column> columns_of(Words heading, std::span<const Column> known, const Column& other);

/// Empty unless each word begins under a heading or goes on with a cell, and each column can hold its cell.
std::vector<Words> cells_by_position(Words row, std::span<const Column> columns);

struct Fit {
  std::vector<Words> cells{};  // one for each column; empty if the row does not fit
  std::string why_not{};       // "it lacks its STATUS"
};

/// Gives each word to the column that it stands under. If the row is not aligned with the heading, or a cell is not one
/// that its column can hold, it looks for the only way in which all words fit the columns in their order.
Fit fit_row(Words row, std::span<const Column> columns);

}  // namespace planner::tables
