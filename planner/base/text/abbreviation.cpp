#include "planner/base/text/abbreviation.hpp"

#include <algorithm>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/nearest.hpp"

namespace planner::text {
namespace {

/// Are the letters of `shorter` in `longer`, in order and from the first one on?
bool leaves_out_letters(std::string_view shorter, std::string_view longer) {
  if (shorter.size() < 2 || shorter.front() != longer.front()) return false;
  for (const char letter : longer)
    if (!shorter.empty() && shorter.front() == letter) shorter.remove_prefix(1);
  return shorter.empty();
}

/// The first word for which `fits`, if there is no second one.
template <class Fits>
std::string_view only(std::span<const std::string_view> words, const Fits& fits) {
  const auto first = std::ranges::find_if(words, fits);
  if (first == words.end() || std::any_of(first + 1, words.end(), fits)) return "";
  return *first;
}

}  // namespace

std::string_view meant_word(std::string_view written, std::span<const std::string_view> words) {
  if (written.empty()) return "";
  const std::string lower = lower_case(written);
  const auto begins = [&](std::string_view word) {
    return !word.empty() && (word.starts_with(lower) || lower.starts_with(word));
  };
  if (const std::string_view word = nearest(written, words); !word.empty()) return word;
  if (const std::string_view word = only(words, begins); !word.empty()) return word;
  return only(words, [&](std::string_view word) { return !word.empty() && leaves_out_letters(lower, word); });
}

}  // namespace planner::text
