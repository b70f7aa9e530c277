#pragma once
// Applies the rules to one stack file. Rules only read their input, so several threads may do this at once.
#include <string_view>

#include "planner/rules/rule.hpp"

namespace planner::rules {

/// What check_files finds in this file, followed by what check_practice finds if `practice` is set.
Checked check_stack(const FileAndLayout& in, std::string_view today, bool practice);

}  // namespace planner::rules
