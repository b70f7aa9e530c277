#pragma once
// Reads a shell script, a makefile or a CI file as text. No shell runs, so a variable counts only if its file gives it
// one value.
#include <set>
#include <string>
#include <vector>

namespace planner::lint {

struct ScriptLine {
  int number = 0;
  std::string text;
};

/// Joins continued lines, leaves out comments, and fills in the variables. An unknown value becomes a question mark.
std::vector<ScriptLine> expanded_lines(const std::string& script);

/// Returns relative paths such as ".env.production", without any start that a variable hides. Examples and files for
/// tests are left out.
std::set<std::string> env_files_named_in(const std::string& script);

}  // namespace planner::lint
