#pragma once
// Patterns of a .gitignore file: https://git-scm.com/docs/gitignore. What git itself has (its index, core.excludesFile,
// .git/info/exclude) is not asked.
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace planner::text {

struct IgnorePattern {
  std::vector<std::string> parts;  // of the path, with * ? [] in each; "**" is any number of folders
  bool folders_only = false;
  bool keeps = false;  // begins with !
  int line = 0;
};

std::vector<IgnorePattern> read_gitignore(std::string_view text);

/// The last pattern that matches `path`, which is relative to the folder of the .gitignore file; null if none does.
const IgnorePattern* match_gitignore(std::span<const IgnorePattern> patterns, std::string_view path, bool is_folder);

}  // namespace planner::text
