#pragma once
// Masks the passwords in an object of the Engine API.
#include "planner/output/languages/json_text.hpp"

namespace planner::report {

/// Covers commands, health checks, labels, the options of networks and messages. Returns the number of changed texts.
int mask_passwords(Json& object);

}  // namespace planner::report
