#pragma once
// The fix for misplaced managers or members of a data quorum. It comes from one search, so no two findings disagree.
#include <string>

#include "planner/analysis/application/part_fix.hpp"
#include "planner/rules/facts.hpp"

namespace planner::rules {

/// Where the managers should be, and what that gains. Needs a centralized layout. Never empty.
std::string managers_fix(const Facts& facts);

/// Where the members of a data quorum should be, and how to keep them there.
std::string placement_words(const Facts& facts, const application::Part& part);

/// The words of any fix of a part.
std::string part_fix_words(const Facts& facts, const application::Part& part, const application::Fix& fix);

/// How a part survives the loss that stops it, or what would settle whether it does.
std::string hit_fix_words(const Facts& facts, const application::Hit& hit, const application::Losable& lost);

}  // namespace planner::rules
