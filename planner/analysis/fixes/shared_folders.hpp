#pragma once
// The one question on which a verdict may depend: whether all nodes see the same files in a few directories.
#include <string>
#include <vector>

#include "planner/analysis/fixes/trial.hpp"

namespace planner::fixes {

struct SharedFolders {
  std::vector<std::string> paths;  // sorted; empty: no directories make the verdict a promise
  // What holds if they are shared.
  double down_s = 0;                    // the longest interruption; 0: none
  std::vector<std::string> conditions;  // clauses
};

/// The fewest directories that, named as shared, make the verdict a promise. There are none if a service that writes
/// to them is held to its node: whoever does that knows that they are local.
SharedFolders find_shared_folders(const Judged& judged);

}  // namespace planner::fixes
