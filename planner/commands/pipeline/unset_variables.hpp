#pragma once
// Collects the variables that a stack asks for and that have no value, and words the errors of its deploy.
#include <map>
#include <string>
#include <vector>

#include "planner/commands/pipeline/filled_stacks.hpp"
#include "planner/output/deployment/stack_settings.hpp"

namespace planner::pipeline {

class UnsetVariables {
 public:
  /// The errors stand at `where` in the spec.
  UnsetVariables(const rules::Facts& facts, text::SourceRange where) : facts_(facts), where_(where) {}

  /// The setting cannot do without the variable. `hint` is the message that the file has for this case.
  void add_required(const text::VariableScope& scope, const std::string& name, const std::string& hint = {});

  /// The setting takes a default, or is left out.
  void add_optional(const text::VariableScope& scope, const std::string& name, const deployment::StackSetting& setting);

  /// This line of an env file sets `name`, and uses a variable that has no value.
  void add_line(const std::string& name, const text::EnvFileLine& line);

  void add_error(std::string message, std::string help);

  /// Moves the errors and the defaults into the stack.
  void finish(FilledStack& stack);

 private:
  /// Returns true, after an error, if an env file sets the variable to something that cannot be computed.
  bool is_unresolved(const text::VariableScope& scope, const std::string& name);

  const rules::Facts& facts_;
  text::SourceRange where_;
  std::map<std::string, std::string> required_;
  std::string absent_file_;
  std::vector<text::Finding> errors_;
  std::vector<DefaultInUse> defaults_;
};

}  // namespace planner::pipeline
