#pragma once
// Engines of a rehearsal by their numbers.
#include <initializer_list>
#include <vector>

#include "planner/commands/drills/rehearsal.hpp"

namespace planner::test {

inline std::vector<drills::EngineIndex> engines(std::initializer_list<int> numbers) {
  return {numbers.begin(), numbers.end()};
}

}  // namespace planner::test
