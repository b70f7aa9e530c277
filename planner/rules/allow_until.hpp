#pragma once
// A last day of an allow comment that is written in another form than 2027-01-31.
#include <string_view>

#include "planner/base/text/allowances.hpp"

namespace planner::rules {

/// "31.1.2027" of "because REASON until 31.1.2027". Empty if the comment has a last day, or does not try to give one.
std::string_view wrong_day_of(const text::Allowance& allowance);

}  // namespace planner::rules
