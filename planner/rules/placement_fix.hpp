#pragma once
// The fix for the managers and for each weak part. It comes from the facts, so no two findings disagree.
#include <string>

#include "planner/rules/facts.hpp"

namespace planner::rules {

/// Where the managers should be, and what that gains. Needs a centralized layout. Never empty.
std::string managers_fix(const Facts& facts);

/// Null if the part is not weak by itself.
const fixes::Fix* fix_of(const Facts& facts, const application::Part& part);

/// Its advice; empty if it has none.
std::string part_fix_words(const Facts& facts, const application::Part& part);

/// How a part survives the loss that stops it, or what would settle whether it does.
std::string hit_fix_words(const Facts& facts, const application::PartOutcome& hit);

}  // namespace planner::rules
