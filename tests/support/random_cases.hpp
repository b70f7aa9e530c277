#pragma once
// How many random cases a test tries.
#include <algorithm>
#include <cstdlib>

namespace planner::test {

/// The usual number, times SWARMPLAN_CASES if that is set. `./dev test release` sets it.
inline int cases(int usual) {
  const char* factor = std::getenv("SWARMPLAN_CASES");
  return usual * (factor == nullptr ? 1 : std::max(1, std::atoi(factor)));
}

}  // namespace planner::test
