#pragma once
// A position in a user's file.

namespace planner::text {

/// Line and column count from 1, columns in code points; length is the width to underline, in code points.
struct SourceRange {
  int line = 1;
  int column = 1;
  int length = 1;
  int file = 0;  // index of the file, where several are read as one: model::ComposeSource::files

  friend bool operator==(const SourceRange&, const SourceRange&) = default;
  friend auto operator<=>(const SourceRange&, const SourceRange&) = default;
};

}  // namespace planner::text
