// Finds the values of the variables of one stack. Rules, fixes, the conversion and the deploy all use this result.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "planner/base/docker/variables.hpp"
#include "planner/input/compose/given_variables.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

/// Adds the values of those env files that can be read. A later file wins, and `values` wins over all. `key` is the one
/// that names them.
std::vector<model::EnvSource> add_env_files(Conversion& conversion, std::span<const model::ComposeFile> files,
                                            std::string_view key, text::VariableScope& values) {
  const model::Variables winning = values.known;
  std::vector<model::EnvSource> sources;
  for (const model::ComposeFile& file : files) {
    const std::string shown = text::path_from(conversion.spec_folder, file.name);
    model::FileReading reading = conversion.read(shown);
    accept_comments_in_any_encoding(reading);
    sources.push_back({.path = file.name, .is_absent = reading.absent});
    if (reading.absent) {
      conversion.expect_env_file(shown);
      if (values.absent_file.empty()) values.absent_file = shown;
      continue;
    }
    const std::string why = reading.text && reading.why.empty()
                                ? add_variables(*reading.text, values, winning, shown, !values.absent_file.empty())
                                : reading.why;
    if (why.empty()) continue;
    conversion.errors.push_back(
        {.rule = reading.text ? "invalid-value" : "missing-file",
         .message = fmt::format("{}: {} cannot be read: {}", key, shown, why),
         .file = conversion.source.files[at(std::max(file.where.file, 0))],
         .where = file.where,
         .help = reading.fix.empty() ? "name a file with one NAME=value on each line" : reading.fix,
         .has_lines = reading.text && !reading.fix.empty()});
  }
  return sources;
}

/// Returns true if the name of an unresolved variable is a word in a file of the stack.
bool may_use_unresolved(const Conversion& conversion, const model::StackSource& stack,
                        const text::VariableScope& values) {
  if (values.unresolved.empty()) return false;
  for (const std::size_t file : stack.files) {
    std::string word;
    for (const char letter : conversion.read(conversion.source.files[file + 1]).text.value_or("") + "\n")
      if (docker::in_variable(letter))
        word += letter;
      else if (values.unresolved.contains(std::exchange(word, "")))
        return true;
  }
  return false;
}

}  // namespace

std::vector<model::EnvSource> resolve_variables(Conversion& conversion, const model::StackSource& stack) {
  const model::InputFiles& given = conversion.inputs;
  if (stack.env_files.empty() && stack.name_variable.empty() && !given.variables && stack.as_written) return {};
  model::Variables winning = given.variables.value_or(model::Variables());
  if (!stack.name_variable.empty()) winning[stack.name_variable] = stack.name;
  text::VariableScope values{winning};
  std::vector<model::EnvSource> sources = add_env_files(conversion, stack.env_files, "env_file", values);
  if (given.lacks_values)  // The files of the spec may have them.
    for (const model::GivenEnvFile& file : given.env_files)
      add_variables(file.text, values, winning, file.from_spec.empty() ? file.name : file.from_spec);
  for (const model::GivenEnvFile& file : given.env_files)
    if (!file.from_spec.empty()) sources.push_back({.path = file.from_spec, .is_option = true});
  conversion.has_values = true;
  conversion.others_stay_open =
      !stack.given || !given.variables || !values.absent_file.empty() || may_use_unresolved(conversion, stack, values);
  if (!stack.as_written && !conversion.on_hosts) values.known.emplace(kProjectVariable, stack.name);
  conversion.unresolved = values.unresolved;
  conversion.scope = std::make_shared<const text::VariableScope>(std::move(values));
  return sources;
}

Scope scope_of_included(Conversion& conversion, const Scope& outer, std::span<const model::ComposeFile> env_files) {
  if (env_files.empty()) return outer;
  text::VariableScope values = *outer;
  for (const model::EnvSource& file : add_env_files(conversion, env_files, "include", values))
    if (!file.is_absent) conversion.outside.env_files.insert(file.path);
  for (const auto& [name, line] : outer->unresolved) {  // The outer line wins, although its value is not known.
    values.known.erase(name);
    values.unresolved[name] = line;
  }
  if (!outer->absent_file.empty())
    for (const auto& [name, value] : values.known)
      if (!outer->known.contains(name)) values.provisional.insert(name);
  conversion.unresolved.insert(values.unresolved.begin(), values.unresolved.end());
  return std::make_shared<const text::VariableScope>(std::move(values));
}

}  // namespace planner::compose
