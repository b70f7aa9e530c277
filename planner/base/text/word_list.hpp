#pragma once
// Looks up a word in a short list that is written as one string literal.
#include <cstddef>
#include <string_view>

namespace planner::text {

/// Returns whether `list` contains `word`. The list must have a space on both sides of each word: " init setup seed ".
constexpr bool is_listed(std::string_view word, std::string_view list) {
  if (word.empty()) return false;
  for (std::size_t at = list.find(word, 1); at != std::string_view::npos; at = list.find(word, at + 1))
    if (list[at - 1] == ' ' && list.substr(at + word.size()).starts_with(' ')) return true;
  return false;
}

}  // namespace planner::text
