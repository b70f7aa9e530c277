// The stack as the plan writes it. With `variables = "deploy"`, it has variables where the judged stack has values.
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "planner/base/model/stack_variables.hpp"
#include "planner/rules/facts.hpp"

namespace planner::deployment {

/// Says what deploy.sh must do so that Docker fills in the variables of a stack as Compose would.
struct DeployVariables {
  /// Docker reads these from its environment.
  model::VariableNames read = {};
  /// These have no default.
  model::VariableNames required = {};
  /// These are empty unless they are set: `required`, generated names, and names without a value under `environment`.
  model::VariableNames empty = {};
  /// Maps a generated name to a text that Docker would misread, such as ${A:-${B}}.
  model::Variables computed = {};
  /// These stand only under `environment`, where Swarm takes {{ for the start of a template.
  model::VariableNames escaped = {};
  /// These begin a word of a command that is one text, where Docker takes # for the start of a comment.
  model::VariableNames in_commands = {};
  /// Holds names and texts under `environment`. If the text is empty, Docker takes its own variable of that name.
  std::set<std::pair<std::string, std::string>> may_be_empty = {};
};

struct WrittenStack {
  yaml::YamlValue tree;
  DeployVariables variables;
};

/// The facts of these functions are those of one stack. This one returns what was read for it, which may be nothing.
const model::StackInput& input_of(const rules::Facts& facts);

/// Returns the stack with its variables in the grammar of Compose.
stackfile::Stack stack_with_variables(const rules::Facts& facts);

WrittenStack written_stack(const rules::Facts& facts);

/// Returns true if `docker stack deploy` alone would lack values that the stack was judged with.
bool needs_deploy_script(const rules::Facts& facts, const DeployVariables& variables);

/// Returns lines that say which variables `docker stack deploy` alone would lack, and what to do; none if it lacks
/// none.
std::vector<std::string> variables_note(const rules::Facts& facts, const DeployVariables& variables);

/// Returns `read`, `required` and `empty` for the tree of any stack file.
DeployVariables variables_in_stack(const yaml::YamlValue& root);

}  // namespace planner::deployment
