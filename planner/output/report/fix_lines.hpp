#pragma once
// The lines that make a fix, in the notation of the user's own files.
#include <string>
#include <vector>

#include "planner/rules/facts.hpp"

namespace planner::report {

struct FixLines {
  std::string lead;      // "In stack.yml, add or change these keys:"
  std::string file;      // empty for commands
  std::string language;  // toml, yaml or sh
  std::vector<std::string> lines;
};

/// In the order in which to apply them. A key replaces the value that the file has.
std::vector<FixLines> lines_of(const rules::Facts& facts, const fixes::Edit& edit);

}  // namespace planner::report
