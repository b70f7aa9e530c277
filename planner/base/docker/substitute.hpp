#pragma once
// Gives the variables in a text of a stack file their values, as `docker stack deploy` does. Compose has another
// grammar: see template.hpp.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/input_files.hpp"

namespace planner::docker {

struct Substituted {
  std::string text;                // with doubled dollars; it ends soon after kLongestValue
  std::string missing;             // a required variable that is not set: deploy refuses the file
  std::string message;             // the file's error message for it
  std::vector<std::string> unset;  // variables without a value or a default
};

/// What becomes of a variable that gives an empty text.
enum class EmptyVariable { vanishes, stays };

/// Returns nullopt if a dollar sign starts no variable that deploy can read.
std::optional<Substituted> substitute(std::string_view text, const model::Variables& variables,
                                      EmptyVariable empty = EmptyVariable::vanishes);

}  // namespace planner::docker
