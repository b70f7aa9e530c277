// Compares words by their beginnings and by optimal string alignment distance: dynamic programming over prefixes, with
// an extra case for swapped neighbours.
#include "planner/base/text/nearest.hpp"

#include <algorithm>
#include <vector>

#include "planner/base/text/ascii.hpp"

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

int edit_distance(std::string_view a, std::string_view b) {
  std::vector<std::vector<int>> table(a.size() + 1, std::vector<int>(b.size() + 1));
  for (std::size_t i = 0; i <= a.size(); ++i) table[i][0] = static_cast<int>(i);
  for (std::size_t j = 0; j <= b.size(); ++j) table[0][j] = static_cast<int>(j);
  for (std::size_t i = 1; i <= a.size(); ++i) {
    for (std::size_t j = 1; j <= b.size(); ++j) {
      const int replaced = table[i - 1][j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1);
      table[i][j] = std::min({table[i - 1][j] + 1, table[i][j - 1] + 1, replaced});
      const bool swapped = i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1];
      if (swapped) table[i][j] = std::min(table[i][j], table[i - 2][j - 2] + 1);
    }
  }
  return table[a.size()][b.size()];
}

std::string_view nearest(std::string_view written, std::span<const std::string_view> candidates) {
  constexpr std::size_t kLongest = 64;  // longer words are not misspelt names, and the table would grow
  if (written.empty() || written.size() > kLongest) return {};
  std::string_view best;
  int best_distance = std::max(1, static_cast<int>(written.size()) / 3) + 1;
  for (std::string_view candidate : candidates) {
    if (candidate.size() > kLongest) continue;
    const int distance = edit_distance(lower_case(written), lower_case(candidate));
    if (distance < best_distance) {
      best = candidate;
      best_distance = distance;
    }
  }
  return best;
}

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
