#pragma once
// Finds the findings of different rules that have one cause and one fix, so that the text of `lint` prints them as one.
// The formats for programs keep them all.
#include <span>
#include <string_view>
#include <vector>

#include "planner/rules/joined_findings.hpp"

namespace planner::rules {

struct OneCause {
  const JoinedFinding* shown = nullptr;
  std::vector<std::string_view> covered_rules = {};  // of the findings that are not shown, each once
};

/// A finding is covered by one of another rule that has the same fix, and that is at least as severe. Both must be at
/// one position, unless the covered one is about the whole layout. Keeps the order, and points into `joined`.
std::vector<OneCause> causes_of(std::span<const JoinedFinding> joined);

}  // namespace planner::rules
