#pragma once
// Checks TOML's grammar and locates mistakes exactly, without building values. toml++ then reads the values: it stops
// at its first error, and would report it in terms of text that the user may not have written.
#include <cstddef>
#include <optional>
#include <vector>

#include "planner/text/mistake.hpp"
#include "planner/toml_text/notation.hpp"

namespace planner::toml_text {

struct Stretch {
  std::size_t begin = 0;
  std::size_t end = 0;
};

struct TomlCheck {
  std::vector<text::Mistake> mistakes;   // unsorted; the check stops at kMostMistakes
  std::vector<Stretch> unreadable;       // statements to hide from toml++: duplicates and broken zone lines
  std::size_t readable = 0;              // bytes before the statement with the first syntax error; without one, all
  std::optional<std::size_t> too_large;  // the offset at which there were too many values; the check ended there
};

constexpr std::size_t kMostMistakes = 100;

/// Checks the output of the notation pass, in linear time.
TomlCheck check_toml(const Notation& notation);

}  // namespace planner::toml_text
