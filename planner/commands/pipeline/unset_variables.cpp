#include "planner/commands/pipeline/unset_variables.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "planner/base/text/path.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::pipeline {
bool UnsetVariables::is_unresolved(const text::VariableScope& scope, const std::string& name) {
  const auto line = scope.unresolved.find(name);
  if (line == scope.unresolved.end()) return false;
  add_line(name, line->second);
  return true;
}

void UnsetVariables::add_required(const text::VariableScope& scope, const std::string& name, const std::string& hint) {
  if (is_unresolved(scope, name)) return;
  if (std::string& known = required_[name]; known.empty()) known = hint;
  if (absent_file_.empty()) absent_file_ = scope.absent_file;
}

void UnsetVariables::add_optional(const text::VariableScope& scope, const std::string& name,
                                  const deployment::StackSetting& setting) {
  if (is_unresolved(scope, name) || scope.absent_file.empty()) return;
  const bool is_entry = setting.is_in_environment() && setting.value != nullptr;
  defaults_.push_back({name, scope.absent_file, setting.service,
                       is_entry ? "environment." + deployment::name_of_entry(setting.value->text) : setting.path});
}

// The name of the variable that the line uses may be a piece of a password.
void UnsetVariables::add_line(const std::string& name, const text::EnvFileLine& line) {
  add_error(fmt::format("line {} of {} gives {} a value with a variable that is not set", line.line, line.file, name),
            "set that variable. If the dollar sign is part of the value, put the value in single quotes. A database "
            "that was created without the quotes keeps the shorter password, so change it there first");
}

void UnsetVariables::add_error(std::string message, std::string help) {
  if (std::ranges::find(errors_, message, &text::Finding::message) != errors_.end()) return;
  errors_.push_back({.rule = "invalid-value",
                     .message = std::move(message),
                     .file = facts_.file,
                     .where = where_.file == 0 ? where_ : text::SourceRange(),
                     .help = std::move(help)});
}

void UnsetVariables::finish(FilledStack& stack) {
  std::vector<std::string> names;
  for (const auto& [name, hint] : required_) names.push_back(hint.empty() ? name : fmt::format("{} ({})", name, hint));
  const bool is_one = names.size() == 1;
  if (!names.empty())
    add_error(fmt::format("the stack {} needs the {} {}, which {} no value", stack.name,
                          is_one ? "variable" : "variables", text::join(names, " and "), is_one ? "has" : "have"),
              fmt::format("export {0}, or {1}. NAME= leaves a variable empty", is_one ? "it" : "them",
                          absent_file_.empty() ? "add a line to an env file that the spec or --env-file names"
                                               : "put the missing env file " + absent_file_ + " in place"));
  std::ranges::move(errors_, std::back_inserter(stack.errors));
  stack.defaults = std::move(defaults_);
  for (const auto& [name, hint] : required_) stack.required.insert(name);
}

}  // namespace planner::pipeline
