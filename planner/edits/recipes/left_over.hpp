#pragma once
// Reports the settings of a user's service that were not carried over when a recipe, a tested and highly available
// stack file, replaced the service. Such a setting is "left over", unless a built-in list says that it does not matter
// because the recipe has its own or Swarm ignores it. An OldService holds the settings of that service, and tracks
// which of them have been handled. An OldSetting is one of them, such as a port or a variable.
#include <string>
#include <string_view>
#include <vector>

#include "planner/edits/recipes/old_service.hpp"

namespace planner::recipes {

/// Returns the settings of `old` that are left over after the named recipe has taken those that it uses.
std::vector<OldSetting> left_over(const OldService& old, std::string_view recipe);

/// Returns distinct names for messages, such as "image", "variable TZ" and "option --databases". A name never includes
/// the setting's value, which may be a password.
std::vector<std::string> names_of(const std::vector<OldSetting>& left);

/// Returns the settings as commented-out YAML keys of a service, for the end of the new stack file. As comments, they
/// cannot change what Docker deploys.
std::string comments_with(const std::vector<OldSetting>& left);

}  // namespace planner::recipes
