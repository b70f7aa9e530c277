#pragma once
// Variables of containers whose value nobody else should read, by the names that images give them.
#include <string_view>

namespace planner::docker {

/// Whether `name` ends like a password, token or key, and `value` is one: not a path, a switch, or known only later.
/// A URL with a password counts under any name.
bool holds_password(std::string_view name, std::string_view value);

}  // namespace planner::docker
