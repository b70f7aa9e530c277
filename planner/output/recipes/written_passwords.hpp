#pragma once
// Detects passwords in a stack file that swarmplan generates to replace a user's service, so that the file can be made
// readable only by its owner.
#include <string_view>
#include <vector>

#include "planner/output/recipes/old_settings.hpp"

namespace planner::recipes {

/// Returns true if the YAML text `stack_file` or one of the settings in `left` may contain a password. `left` has the
/// settings of the replaced service that were not copied, which are appended to the file as comments.
bool may_hold_password(std::string_view stack_file, const std::vector<OldSetting>& left);

}  // namespace planner::recipes
