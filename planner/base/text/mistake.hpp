#pragma once
// A mistake in a text, with byte offsets. A Finding has lines instead.
#include <cstddef>
#include <string>

namespace planner::text {

struct Mistake {
  std::size_t at = 0;
  std::size_t length = 1;  // bytes to underline
  std::string message;
  std::string help;
};

}  // namespace planner::text
