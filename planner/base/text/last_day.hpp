#pragma once
// Reads the last day of an allow comment, which may follow its reason: because REASON until DATE.
#include <string_view>

#include "planner/base/text/allowances.hpp"

namespace planner::text {

/// Returns "2027-01-31", or an empty string if the comment has no last day.
std::string_view last_day_of(const Allowance& allowance);

/// "31.1.2027" of "because REASON until 31.1.2027". Empty if the comment has a last day, or does not try to give one.
std::string_view wrong_day_of(const Allowance& allowance);

/// Returns whether that day is over. `today`: "2026-12-31"; if empty, no day is over.
bool is_over(const Allowance& allowance, std::string_view today);

/// Returns true if the comment gives a reason and is not over. Whoever honours a comment asks this.
bool is_in_force(const Allowance& allowance, std::string_view today);

}  // namespace planner::text
