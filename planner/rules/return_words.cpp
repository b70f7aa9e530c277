#include "planner/rules/return_words.hpp"

#include <fmt/format.h>

#include "planner/base/text/wording.hpp"

namespace planner::rules {

std::string start_words(int need, const std::vector<std::string>& down) {
  if (need >= static_cast<int>(down.size())) return "start " + text::enumerate(down);
  if (need == 1 && down.size() <= 3) return "start " + text::join(down, " or ");
  return fmt::format("start any {} of {}", text::number_word(need), text::enumerate(down));
}

std::string never_return_words(int need, const std::vector<std::string>& down) {
  if (down.size() == 1) return "if it can never return";
  if (need == 1) return "if none of them can ever return";
  return fmt::format("if fewer than {} of them can ever return", text::number_word(need));
}

}  // namespace planner::rules
