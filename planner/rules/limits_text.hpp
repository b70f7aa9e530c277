#pragma once
// The limits on the size of an input, in words.
#include <string>

namespace planner::rules {

/// A paragraph on each line. The numbers are those that the readers check.
std::string limits_text();

}  // namespace planner::rules
