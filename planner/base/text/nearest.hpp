#pragma once
// "Did you mean …?": finds the candidate that a misspelled or shortened word stands for.
#include <span>
#include <string>
#include <string_view>

namespace planner::text {

/// Number of insertions, deletions, replacements and swaps of neighbours that turn one text into the other.
int edit_distance(std::string_view a, std::string_view b);

/// The candidate with the least distance, ignoring case. Empty if that distance is over a third of the length (at least
/// 1).
std::string_view nearest(std::string_view written, std::span<const std::string_view> candidates);

/// The word that `written` begins, begins with, or misspells ("warn", "warnings", "wraning" for warning), or whose
/// letters it leaves out ("md" for markdown). Empty if no word is close.
std::string_view meant_word(std::string_view written, std::span<const std::string_view> words);

}  // namespace planner::text
