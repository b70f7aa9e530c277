#pragma once
// Finds words in names, paths and commands, and never parts of words: "raft" is in "raft_data" and "raft1", and not in
// "draft". A word ends where its letters end, or its digits. Other signs in it, as in ".sh" or "://", stand for
// themselves. All text is in lower case.
#include <initializer_list>
#include <string_view>

namespace planner::systems {

using Words = std::initializer_list<std::string_view>;

bool has_word(std::string_view text, Words words);

/// The same for words with spaces between them, as a System has them.
bool has_listed_word(std::string_view text, std::string_view list);

/// What follows the first `word`; empty if there is none.
std::string_view after(std::string_view text, std::string_view word);

}  // namespace planner::systems
