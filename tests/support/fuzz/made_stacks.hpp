#pragma once
// Projects with several stacks and a spec that extends another, made of any bytes.
#include <map>
#include <string>
#include <string_view>

namespace planner::test {

/// Returns the files of a project as one text, in which the line "--- PATH" begins each file. cluster.toml has the
/// nodes and extends base.toml, which lists up to three stacks. No table is in both.
std::string made_stacks(std::string_view bytes);

/// Returns the content of each file of such a project by its path.
std::map<std::string, std::string> files_of_project(std::string_view project);

}  // namespace planner::test
