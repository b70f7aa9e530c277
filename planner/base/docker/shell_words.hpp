#pragma once
// Splits a command that is written as one text, as Docker's client does.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace planner::docker {

/// "sh -c 'exec app'" → sh, -c, exec app. A # that begins a word starts a comment. Returns nullopt if a quote does not
/// close or nothing follows the last backslash. Source: github.com/google/shlex
std::optional<std::vector<std::string>> split_words(std::string_view text);

}  // namespace planner::docker
