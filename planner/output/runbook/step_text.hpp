#pragma once
// Reads the words and the commands of a step from its part of a template. They are filled in separately, because a
// value needs other quotes in a command than in a sentence.
#include <string>
#include <string_view>

#include "planner/output/languages/markdown_part.hpp"

namespace planner::runbook {

inline constexpr std::string_view kStartOfCommands = "\n```sh\n";

/// Returns the text before the block of commands, without a final line break.
template <class Part>
Part words_of_step(Part step) {
  const std::string_view words = step.text.substr(0, step.text.find(kStartOfCommands));
  return {words.substr(0, words.find_last_not_of('\n') + 1)};
}

/// Returns the lines in the block of commands, or an empty part if the step has none.
template <class Part>
Part commands_of_step(Part step) {
  const std::size_t start = step.text.find(kStartOfCommands);
  if (start == std::string_view::npos) return {};
  const std::string_view lines = step.text.substr(start + kStartOfCommands.size());
  return {lines.substr(0, lines.rfind("```"))};
}

struct PlainLanguage {
  static std::string quote(std::string_view text) { return std::string(text); }
};

/// Fills in a part without quoting, for a caller that quotes the whole result.
template <class Part, class... Values>
std::string plain_text(Part part, const Values&... values) {
  return fill_in<Quoted<PlainLanguage>>(part, values...).text();
}

}  // namespace planner::runbook
