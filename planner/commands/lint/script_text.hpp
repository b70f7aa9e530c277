#pragma once
// Reads a shell script, a makefile, a CI file or a manual as text. No shell runs, so a variable counts only if its file
// gives it one value, or if an assignment in the same block precedes its use.
#include <set>
#include <string>
#include <vector>

#include "planner/base/model/input_files.hpp"

namespace planner::lint {

struct ScriptLine {
  int number = 0;
  std::string text;
  std::size_t indentation = 0;
  std::string section = {};  // It is the last heading, comment or target of a makefile above the line.
  /// Docker gets these variables. The map has those that the line uses, and those that are named after a stack or
  /// Compose.
  model::Variables environment = {};
};

bool is_makefile(const std::string& path);

/// Joins continued lines, leaves out comments, and fills in the variables. `given` has those of the script's env files.
/// An unknown value becomes a word that begins with a question mark, and that is the same wherever it is used.
std::vector<ScriptLine> expanded_lines(const std::string& path, const std::string& script,
                                       const model::Variables& given);

/// Returns relative paths such as ".env.production", without any start that a variable hides. Examples and files for
/// tests are left out.
std::set<std::string> env_files_named_in(const std::string& script);

}  // namespace planner::lint
