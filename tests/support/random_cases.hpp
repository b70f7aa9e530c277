#pragma once
// Tests learn here how many inputs to try, so that the tier sets that for all of them.
#include <algorithm>
#include <cstdlib>
#include <string>
#include <vector>

namespace planner::test {

/// Returns `usual`, multiplied by SWARMPLAN_CASES if that variable is set. `./dev test release` sets it.
inline int cases(int usual) {
  const char* factor = std::getenv("SWARMPLAN_CASES");
  return usual * (factor == nullptr ? 1 : std::max(1, std::atoi(factor)));
}

/// Returns whether a slow test tries only some of its cases, as in `./dev test`. `./dev test full` tries all.
inline bool only_sample() { return std::getenv("SWARMPLAN_SAMPLE") != nullptr; }

/// Returns all of the cases, or every fourth for a sample.
inline std::vector<std::string> sample_of(const std::vector<std::string>& all) {
  std::vector<std::string> chosen;
  for (std::size_t i = 0; i < all.size(); i += only_sample() ? 4U : 1U) chosen.push_back(all[i]);
  return chosen;
}

}  // namespace planner::test
