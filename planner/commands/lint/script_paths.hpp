#pragma once
// Finds the files of a repository that the commands of one script mean by their paths.
#include <map>
#include <string>
#include <vector>

#include "planner/base/text/sources.hpp"

namespace planner::lint {

/// Returns the words up to the end of a command, without their quotes.
std::vector<std::string> words_of_command(std::string command);

/// All returned paths begin in the top folder. They are empty if no file fits.
class ScriptPaths {
 public:
  /// `yaml_files` must outlive this object.
  explicit ScriptPaths(const text::Sources& yaml_files);

  void begin_script(const std::string& script);
  void begin_line() { entered_.clear(); }

  /// Follows `cd`, `pushd` and the key `working-directory` of a CI step in the text that precedes a command.
  void follow(const std::string& commands);

  /// A script may start in its own folder or at the top. Returns the folders in which the command may run.
  std::vector<std::string> working_folders() const;

  std::string exact_file(const std::string& written) const;

  /// The path may begin with a variable, or be that of a copy on a server.
  std::string file_with_ending(std::string written) const;

  /// Returns the names of the files that Compose reads in a folder without -f.
  std::vector<std::string> default_files(const std::string& folder) const;

 private:
  std::string folder_after(const std::string& start);
  bool has_files(const std::string& folder) const;

  const text::Sources& yaml_files_;
  std::multimap<std::string, std::string> by_ending_;
  std::string beside_;           // the folder of the script
  bool lasts_one_line_ = false;  // A makefile starts a shell for each line.
  std::string lasting_, entered_;
};

}  // namespace planner::lint
