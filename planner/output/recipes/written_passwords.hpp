#pragma once
// Says whether the stack file of a recipe must be kept from other users.
#include <string_view>
#include <vector>

#include "planner/output/recipes/old_settings.hpp"

namespace planner::recipes {

/// True if the file has a password, or if one may be among the settings that are left over in its comments.
bool may_hold_password(std::string_view stack_file, const std::vector<OldSetting>& left);

}  // namespace planner::recipes
