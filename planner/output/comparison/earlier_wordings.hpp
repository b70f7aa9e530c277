#pragma once
// Up to 0.5.0, a JSON report has a condition only as text, and some of them in other words than today.
#include <string_view>

namespace planner::comparison {

/// True if `present` is the earlier condition, in today's words or for fewer things.
bool asks_no_more(std::string_view earlier, std::string_view present);

/// False for a kind of condition that 0.5.0 did not look for, so that its report cannot show whether one is new.
bool was_looked_for(std::string_view kind);

}  // namespace planner::comparison
