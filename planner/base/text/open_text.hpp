#pragma once
// A text of a Compose file with its variables still open.
//
// A stack is converted once, with the values that are known, because the verdict needs them. Each value keeps the
// OpenText that it came from, in the YAML tree and in the model. So the one converted stack can end in two ways: a plan
// prints the open texts and shows no value, and a deploy fills them in.
#include <memory>
#include <string>
#include <vector>

#include "planner/base/text/variable_scope.hpp"

namespace planner::text {

/// A literal, or a reference to a variable such as ${NAME:-word}.
struct TemplatePart {
  std::string text = {};  // a literal, if `name` is empty
  std::string name = {};
  std::string operation = {};  // "", ":-", "-", ":?", "?", ":+", "+"
  std::vector<TemplatePart> word = {};
};

using Template = std::vector<TemplatePart>;

struct OpenText {
  Template parts;
  std::shared_ptr<const VariableScope> scope;

  /// If `parts` has a value that no written file may show, a written file has this instead.
  Template stand_in = {};
  /// If the text is a line of a service's env file, that line sets this variable.
  std::string variable = {};
  EnvFileLine origin = {};

  // The next members describe the entry of `environment`, `labels` or `sysctls` whose value this is.
  Template name = {};    // It is empty if the name has no variable.
  bool is_bare = false;  // The entry was written as a name without a value.
};

}  // namespace planner::text
