#pragma once
#include <algorithm>
#include <string_view>

namespace planner::text {

/// Returns the text without these characters at its start and its end. By default, they are ASCII's white space.
constexpr std::string_view trim(std::string_view text, std::string_view characters = " \t\n\v\f\r") {
  text.remove_prefix(std::min(text.find_first_not_of(characters), text.size()));
  return text.substr(0, text.find_last_not_of(characters) + 1);
}

}  // namespace planner::text
