#pragma once
// Projects with several stacks and a spec that extends another, made of any bytes.
#include <string>
#include <string_view>

namespace planner::test {

/// Returns the files of a project as one text, in which the line "--- PATH" begins each file. cluster.toml has the
/// nodes and extends base.toml, which lists up to three stacks. No table is in both.
std::string made_stacks(std::string_view bytes);

}  // namespace planner::test
