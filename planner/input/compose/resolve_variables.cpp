// Finds the values of the variables of one stack. Rules, fixes, the conversion and the deploy all use this result.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "planner/base/docker/variables.hpp"
#include "planner/input/compose/given_variables.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

/// Adds the values of those env files of the spec that can be read.
void read_files_of_spec(Conversion& conversion, const model::StackSource& stack, model::EnvValues& values,
                        model::StackInput& input) {
  const model::Variables winning = values.known;
  for (const model::ComposeFile& file : stack.env_files) {
    const std::string shown = text::path_from(conversion.spec_folder, file.name);
    const model::FileReading reading = conversion.read(shown);
    input.env_files.push_back({.path = file.name, .is_absent = reading.absent});
    if (reading.absent) {
      conversion.expect_env_file(shown);
      input.lacks_env_file = true;
      continue;
    }
    const std::string why = reading.text && reading.why.empty()
                                ? add_variables(*reading.text, values, winning, shown, input.lacks_env_file)
                                : reading.why;
    if (why.empty()) continue;
    conversion.errors.push_back(
        {.rule = reading.text ? "invalid-value" : "missing-file",
         .message = fmt::format("env_file: {} cannot be read: {}", shown, why),
         .file = conversion.source.files.front(),
         .where = file.where,
         .help = reading.fix.empty() ? "name a file with one NAME=value on each line" : reading.fix,
         .has_lines = reading.text && !reading.fix.empty()});
  }
}

/// Returns true if the name of an unresolved variable is a word in a file of the stack.
bool may_use_unresolved(const Conversion& conversion, const model::StackSource& stack, const model::EnvValues& values) {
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

model::StackInput resolve_variables(Conversion& conversion, const model::StackSource& stack,
                                    const model::InputFiles& given) {
  model::StackInput input;
  if (stack.env_files.empty() && stack.name_variable.empty() && !given.variables && stack.as_written) return input;
  model::Variables winning = given.variables.value_or(model::Variables());
  if (!stack.name_variable.empty()) winning[stack.name_variable] = stack.name;
  model::EnvValues values{winning};
  read_files_of_spec(conversion, stack, values, input);
  if (given.lacks_values)  // The files of the spec may have them.
    for (const model::GivenEnvFile& file : given.env_files)
      add_variables(file.text, values, winning, file.from_spec.empty() ? file.name : file.from_spec);
  for (const model::GivenEnvFile& file : given.env_files)
    if (!file.from_spec.empty()) input.env_files.push_back({.path = file.from_spec, .is_option = true});

  input.others_stay_open =
      !stack.given || !given.variables || input.lacks_env_file || may_use_unresolved(conversion, stack, values);
  if (!stack.as_written && !conversion.on_hosts) values.known.emplace(kProjectVariable, stack.name);
  input.variables = std::move(values.known);
  input.unresolved = std::move(values.unresolved);
  return input;
}

}  // namespace planner::compose
