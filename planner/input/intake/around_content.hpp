#pragma once
// Cleans up input that was copied from a terminal or a web page, by removing the prompts, banners, code fences and
// colours around the real content. Lines are emptied rather than deleted, so error messages keep their line numbers.
#include <string>
#include <vector>

namespace planner::intake {

/// Records a line that was skipped as unrelated text, so that the user can be told.
struct SkippedLine {
  int line = 1;
  std::string text;  // A long line is shortened to its start.
};

/// Removes the escape sequences for colours and window titles. Returns the line of the first, or 0 if there is none.
int remove_colours(std::string& text);

/// Empties the lines before, between and after JSON values, and returns them. Lines that may be part of a value stay.
std::vector<SkippedLine> clear_around_json(std::string& text);

/// Empties the lines before and after the content of a TOML file, a stack file or an env file, and returns them. In
/// other texts, such as tables, it empties only prompts, code fences and known messages of programs such as ssh.
std::vector<SkippedLine> clear_around_statements(std::string& text);

}  // namespace planner::intake
