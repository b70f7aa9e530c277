#pragma once
// Finds the files of a repository that are parts of a Compose project, because `include` or `extends` names them.
#include <set>
#include <string>

#include "planner/base/text/sources.hpp"

namespace planner::lint {

/// The result has keys of `yaml_files`. A path with a variable counts with its default.
std::set<std::string> followed_files(const text::Sources& yaml_files);

}  // namespace planner::lint
