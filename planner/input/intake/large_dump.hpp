#pragma once
// Reads a very large dump (the JSON of `docker inspect` for a Swarm's nodes, services and tasks) in chunks, and shrinks
// it by dropping the whitespace and unused fields of each task. As Docker indents them, 100,000 tasks take 400 MB.
#include <cstddef>
#include <string>
#include <string_view>

namespace planner::intake {

/// Builds the shrunken text. Everything but the tasks keeps its text, line and column, so error positions stay right.
class LargeDump {
 public:
  /// Takes the next bytes of the file. Returns false once a size limit is exceeded, such as 4 GiB of input or
  /// text::kLargestDump bytes of shrunken text.
  bool add(std::string_view bytes);

  /// Returns the shrunken text. It still has the file's byte order mark, terminal colours and shell prompts.
  std::string finish();

 private:
  void append_text(std::string_view text);
  void append_task(std::string_view whole, std::string_view shortened);
  void scan();

  std::string kept_, unscanned_;
  std::size_t bytes_ = 0, lines_ = 0;
  /// Shrinking tasks has removed this many columns from the current line. Spaces restore them before other content.
  std::size_t columns_owed_ = 0;
};

/// Returns whether the first bytes of a file, which is too large to load whole, look like a JSON dump.
bool begins_like_dump(std::string_view bytes);

}  // namespace planner::intake
