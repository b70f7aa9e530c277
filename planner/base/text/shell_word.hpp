#pragma once
// Quotes text for a POSIX shell: in scripts, and in the commands that messages suggest.
#include <string>
#include <string_view>
#include <vector>

namespace planner::text {

/// Returns `word` as one word, in single quotes if necessary. `word` must not contain a NUL.
std::string shell_word(std::string_view word);

/// Quotes each word, and joins them.
std::string shell_command(const std::vector<std::string>& words);

}  // namespace planner::text
