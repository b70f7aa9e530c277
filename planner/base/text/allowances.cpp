// Reads allow comments. Keeps misspelt ones, so that a rule can report them: otherwise they would silently have no
// effect.
#include "planner/base/text/allowances.hpp"

#include <algorithm>
#include <optional>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/text_position.hpp"
#include "planner/base/text/trim.hpp"

namespace planner::text {
namespace {

constexpr std::string_view kBlanks = " \t";

/// Removes and returns the first word of `text`.
std::string_view take_word(std::string_view& text) {
  text = trim(text);
  const std::string_view word = text.substr(0, text.find_first_of(kBlanks));
  text = trim(text.substr(word.size()));
  return word;
}

/// The text after `swarmplan:`; nullopt for a comment that only mentions swarmplan.
std::optional<std::string_view> addressed(std::string_view comment) {
  constexpr std::string_view name = "swarmplan";
  comment = trim(comment.substr(std::min(comment.find_first_not_of('#'), comment.size())));
  if (!same_word(comment.substr(0, name.size()), name)) return std::nullopt;
  std::string_view rest = trim(comment.substr(name.size()));
  if (rest.starts_with(':')) return trim(rest.substr(1));
  const bool a_word_of_its_own = comment.size() > name.size() && kBlanks.find(comment[name.size()]) != kBlanks.npos;
  std::string_view after = rest;
  if (a_word_of_its_own && same_word(take_word(after), "allow")) return rest;
  return std::nullopt;
}

bool well_begun(std::string_view comment) {
  return trim(comment.substr(std::min<std::size_t>(comment.size(), 1))).starts_with("swarmplan:");
}

Allowance read(const Comment& comment, std::string_view rest) {
  const std::string_view text = trim(comment.text);
  Allowance allowance{"", "", std::string(text), {comment.where.line, comment.where.column, code_points(text)}};
  if (!well_begun(comment.text) || take_word(rest) != "allow") return allowance;
  allowance.rule = take_word(rest);
  if (take_word(rest) == "because") allowance.reason = rest;
  return allowance;
}

}  // namespace

std::vector<Allowance> read_allowances(std::span<const Comment> comments) {
  std::vector<Allowance> allowances;
  for (const Comment& comment : comments)
    if (const std::optional<std::string_view> rest = addressed(comment.text))
      allowances.push_back(read(comment, *rest));
  return allowances;
}

}  // namespace planner::text
