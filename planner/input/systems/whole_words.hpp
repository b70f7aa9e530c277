#pragma once
// Searches names, paths and commands for whole words: "raft" is in "raft_data" and "raft1", but not in "draft". A word
// ends where a run of letters or a run of digits ends. Other characters in a search word, as in ".sh" or "://", match
// literally. Callers pass all text in lower case.
#include <initializer_list>
#include <string_view>

namespace planner::systems {

using Words = std::initializer_list<std::string_view>;

/// Returns true if the text contains at least one of the words.
bool has_word(std::string_view text, Words words);

/// Works like has_word for a list of words that are separated by spaces.
bool has_listed_word(std::string_view text, std::string_view list);

/// Returns the text after the first occurrence of the whole word, or an empty string if the word does not occur.
std::string_view after(std::string_view text, std::string_view word);

}  // namespace planner::systems
