#pragma once
// Guesses which number the user meant by an invalid one in the TOML input, such as "99,9 %", so that the error message
// can suggest it.
#include <string>
#include <string_view>

namespace planner::toml_text {

/// An `availability` goal below this percentage is taken for a mistake.
inline constexpr double kLeastAvailability = 50;

/// Returns the TOML number to suggest in place of the text `typed`, or an empty string if there is no guess. Only two
/// keys are supported: `availability` takes a percentage, and `p` the fraction of the time that something is down.
std::string number_to_write(std::string_view key, std::string_view typed);

}  // namespace planner::toml_text
