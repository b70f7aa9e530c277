#pragma once
// Randomised tests call `cases` to learn how many inputs to try, so that one environment variable scales them all.
#include <algorithm>
#include <cstdlib>

namespace planner::test {

/// Returns `usual`, multiplied by SWARMPLAN_CASES if that variable is set. `./dev test release` sets it.
inline int cases(int usual) {
  const char* factor = std::getenv("SWARMPLAN_CASES");
  return usual * (factor == nullptr ? 1 : std::max(1, std::atoi(factor)));
}

}  // namespace planner::test
