#pragma once
// Parses the heading or one row of a pasted table of `docker node ls`, `service ps` or `service ls`, even if a terminal
// or an email has wrapped it over several lines. A Heading says which of these tables it is and which columns it has. A
// Cell names a column, such as Cell::status.
#include <array>
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "planner/input/tables/docker_columns.hpp"

namespace planner::tables {

/// Holds the line to parse, followed by the lines that may be its wrapped continuation. It must not be empty.
using Lines = std::span<const std::string_view>;

/// Holds the cells of a row, indexed by the meaning of their column. A missing cell is empty.
struct DockerRow {
  /// The value is `nodes`, `tasks` or `services`, and says which table the row is from.
  Listed listed{};
  std::array<std::string, static_cast<std::size_t>(Cell::unused) + 1> cells{};
  /// The row ends before the table's columns MANAGER STATUS and ENGINE VERSION. It looks like a worker's row, but may
  /// be a manager's row that was cut off.
  bool may_be_cut = false;

  std::string& operator[](Cell cell) { return cells[static_cast<std::size_t>(cell)]; }
  const std::string& operator[](Cell cell) const { return cells[static_cast<std::size_t>(cell)]; }
  bool operator==(const DockerRow&) const = default;
};

struct HeadingRead {
  Heading heading;
  std::size_t lines = 1;      // The heading takes up this many lines.
  std::string_view prefix{};  // Another program has put this text, such as a host name or a time, before the heading.
  int width = 0;              // The first line has this many characters after the prefix.
};

/// Returns the heading that begins in the first line, or nullopt if there is none.
std::optional<HeadingRead> read_heading(Lines lines);

struct RowRead {
  std::optional<DockerRow> row{};
  std::size_t lines = 1;  // The row takes up this many lines.
  std::string why_not{};  // If `row` is empty, this clause says why the first line is not a row.
};

/// Parses a row from as many of the lines as fit the columns of `heading`, which belongs to the same table. The
/// terminal was at least `width` characters wide, so a shorter line was not wrapped inside a word. Pass
/// HeadingRead::width if the table has a heading line.
RowRead read_row(Lines lines, const Heading& heading, int width);

/// Removes `prefix` from the start of the line, ignoring differences in numbers and in whitespace. A line without that
/// prefix is returned unchanged.
std::string_view without_prefix(std::string_view line, std::string_view prefix);

}  // namespace planner::tables
