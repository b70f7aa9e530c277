// Finds the values of the variables of one stack. Rules, fixes, the conversion and deploy.sh all use this result.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "planner/base/docker/env_file.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/input/compose/given_variables.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

model::EnvSource source_of(std::string path, bool is_option, std::string_view text) {
  model::VariableNames names, used;
  for (docker::EnvLine& line : docker::read_env_file(text).lines) {
    if (!line.value) continue;
    names.insert(std::move(line.name));
    used.merge(docker::names_in_text(*line.value));
  }
  return {std::move(path), is_option, std::move(names), std::move(used)};
}

/// Returns the env files of the spec that can be read, and adds their values.
std::vector<model::GivenEnvFile> read_files_of_spec(Conversion& conversion, const model::StackSource& stack,
                                                    model::EnvValues& values, model::StackInput& input) {
  const model::Variables winning = values.known;
  std::vector<model::GivenEnvFile> files;
  for (const model::ComposeFile& file : stack.env_files) {
    const std::string shown = text::path_from(conversion.spec_folder, file.name);
    const model::FileReading reading = conversion.read(shown);
    input.env_files.push_back({file.name});
    if (reading.absent) {
      conversion.expect_env_file(shown);
      input.lacks_env_file = true;
      continue;
    }
    const std::string why = reading.text ? add_variables(*reading.text, values, winning, shown) : reading.why;
    if (why.empty()) {
      files.push_back({shown, reading.text.value_or("")});
      if (conversion.inputs.for_deploy) input.env_files.back() = source_of(file.name, false, files.back().text);
      continue;
    }
    conversion.errors.push_back(
        {.rule = reading.text ? "invalid-value" : "missing-file",
         .message = fmt::format("env_file: {} cannot be read: {}", shown, why),
         .file = conversion.source.files.front(),
         .where = file.where,
         .help = reading.fix.empty() ? "name a file with one NAME=value on each line" : reading.fix});
  }
  return files;
}

/// Reads the files once more as deploy.sh will, without the shell and the pipes of this run.
void note_origins(const std::vector<model::GivenEnvFile>& of_spec, std::vector<model::GivenEnvFile> options,
                  const model::Variables& known, model::StackInput& input) {
  std::erase_if(options, [](const model::GivenEnvFile& file) { return file.from_spec.empty(); });
  model::EnvValues again;
  for (const model::GivenEnvFile& file : options) {
    add_variables(file.text, again);
    input.env_files.push_back(source_of(file.from_spec, true, file.text));
  }
  const model::Variables winning = again.known;
  for (const model::GivenEnvFile& file : of_spec) add_variables(file.text, again, winning);
  for (const model::GivenEnvFile& file : options) add_variables(file.text, again, winning);
  for (const auto& [name, value] : known)
    if (!again.known.contains(name) || again.known.at(name) != value) input.from_shell.insert(name);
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
  const bool converts_for_deploy = stack.variables_at_deploy && !stack.as_written;
  if (stack.env_files.empty() && !given.variables && !converts_for_deploy) return input;
  const model::Variables winning = given.variables.value_or(model::Variables());
  model::EnvValues values{winning};
  const std::vector<model::GivenEnvFile> of_spec = read_files_of_spec(conversion, stack, values, input);
  if (given.lacks_values)  // The files of the spec may have them.
    for (const model::GivenEnvFile& file : given.env_files)
      add_variables(file.text, values, winning, file.from_spec.empty() ? file.name : file.from_spec);
  if (given.for_deploy && given.variables) note_origins(of_spec, given.env_files, values.known, input);

  input.others_stay_open = !given.variables || stack.variables_at_deploy || input.lacks_env_file ||
                           may_use_unresolved(conversion, stack, values);
  if (converts_for_deploy) values.known.emplace("COMPOSE_PROJECT_NAME", stack.name);  // as Compose does
  input.variables = std::move(values.known);
  input.unresolved = std::move(values.unresolved);
  return input;
}

}  // namespace planner::compose
