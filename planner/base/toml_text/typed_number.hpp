#pragma once
// Finds the number that was meant by one that a spec cannot have, such as "99,9 %".
#include <string>
#include <string_view>

namespace planner::toml_text {

/// Nobody means a lower percentage as the goal `availability`.
inline constexpr double kLeastAvailability = 50;

/// Returns the TOML number to write for this key, or an empty string if the text does not show one. The key
/// `availability` takes a percentage, and `p` the fraction of the time that something is down.
std::string number_to_write(std::string_view key, std::string_view typed);

}  // namespace planner::toml_text
