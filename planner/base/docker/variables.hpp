#pragma once
// Variables in a stack file (`$NAME`, `${NAME}`, `${NAME:-word}`) as docker stack deploy reads them.
#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/text/ascii.hpp"

namespace planner::docker {

constexpr bool in_variable(char c) { return text::is_ascii_alnum(c) || c == '_'; }
constexpr bool begins_variable(char c) { return in_variable(c) && !text::is_digit(c); }

inline bool is_variable_name(std::string_view name) {
  return !name.empty() && begins_variable(name.front()) && std::ranges::all_of(name, in_variable);
}

struct VariableUse {
  std::size_t at = 0;  // position of the dollar sign
  std::size_t size = 0;
  std::string_view name;
  bool braced = false;
};

struct VariableUses {
  std::vector<VariableUse> found;
  std::optional<std::size_t> malformed;  // the first dollar sign that starts no variable and is not doubled
};

/// Source: github.com/docker/cli cli/compose/template/template.go
VariableUses variables_of(std::string_view text);

/// Returns whether a variable follows the malformed one at position `malformed`. The client then accepts the text, and
/// silently drops the dollar sign.
bool is_overlooked(std::string_view text, std::size_t malformed);

/// The variables with an error for a missing value, ${NAME:?word}, that the client does not ask for: it forgets the
/// error if another variable follows in the same text.
std::vector<std::string> unasked_variables(std::string_view text);

/// Also true for a malformed variable, because the resulting text is unknown.
bool holds_variable(std::string_view text);

/// Returns the sorted names of variables without a default. If the shell does not set one, deploy uses an empty text or
/// refuses the file.
std::vector<std::string> variables_without_default(std::string_view text);

/// Replaces `$$` by one dollar sign. Returns nullopt if the text has variables.
std::optional<std::string> without_escapes(std::string_view text);

}  // namespace planner::docker
