#pragma once
// Decides what becomes of the settings that no recipe has taken: they are on the list of those that do not matter, or
// they are left over.
#include <string>
#include <string_view>
#include <vector>

#include "planner/output/recipes/old_service.hpp"

namespace planner::recipes {

/// The remaining settings that are not on the list.
std::vector<OldSetting> left_over(const OldService& old, std::string_view recipe);

/// "image", "variable TZ", "option --databases", each once. No name has a value in it, because that may be a password.
std::vector<std::string> names_of(const std::vector<OldSetting>& left);

/// Comment lines with the settings as the keys of a service. As comments, they cannot change what Docker deploys.
std::string comments_with(const std::vector<OldSetting>& left);

}  // namespace planner::recipes
