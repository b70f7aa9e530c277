#pragma once
// Words from a short list that people shorten or misspell: options, formats, commands, files.
#include <span>
#include <string_view>

namespace planner::text {

/// The word that `written` begins, begins with, or misspells ("warn", "warnings", "wraning" for warning), or whose
/// letters it leaves out ("md" for markdown). Empty if no word is close.
std::string_view meant_word(std::string_view written, std::span<const std::string_view> words);

}  // namespace planner::text
