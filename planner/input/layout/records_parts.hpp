#pragma once
// What several declarations use.
#include "planner/input/layout/records.hpp"

namespace planner::layout {

inline constexpr std::string_view kRoles[] = {"manager", "loadbalancer", "worker", "service"};

extern const Record kDefaultRecord;  // the fields of a role in [defaults]

}  // namespace planner::layout
