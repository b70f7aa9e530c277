#include "planner/input/compose/given_variables.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/env_file.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/size_limits.hpp"

namespace planner::compose {

std::string add_variables(std::string_view text, text::VariableScope& values, const model::Variables& winning,
                          const std::string& name_of_file, bool follows_absent_file) {
  if (text.size() > text::kLargestEnvFile)
    return fmt::format("has {} bytes, at most {} MiB are read", text.size(), text::kLargestEnvFile >> 20);
  const docker::EnvFile file = docker::read_env_file(text);
  if (file.trouble) return fmt::format("line {} {}", file.trouble->line, file.trouble->why);
  for (const auto& [name, value] : winning) values.known[name] = value;
  const auto is_unresolved = [&](const std::string& name) {
    return values.unresolved.contains(name) || (follows_absent_file && !values.known.contains(name));
  };
  std::size_t bytes = 0;
  for (const docker::EnvLine& line : file.lines) {
    if (!line.value || winning.contains(line.name)) continue;
    const std::optional<docker::Template> parts = docker::parse_template(*line.value, docker::WordEnd::matching_brace);
    if (!parts) return fmt::format("line {} has a ${{ that begins no variable", line.line);
    docker::Evaluated evaluated = docker::evaluate(*parts, values.known);
    if (!evaluated.is_complete() || std::ranges::any_of(docker::names_in(*parts), is_unresolved)) {
      values.known.erase(line.name);
      values.unresolved[line.name] = {name_of_file, line.line};
      continue;
    }
    if (evaluated.text.size() > docker::kLongestValue)
      return fmt::format("line {} gives a value over {} bytes", line.line, docker::kLongestValue);
    bytes += evaluated.text.size();
    if (bytes > text::kMostComposeBytes)
      return fmt::format("line {} brings its values to more than {} bytes", line.line, text::kMostComposeBytes);
    values.unresolved.erase(line.name);
    values.known[line.name] = std::move(evaluated.text);
  }
  return {};
}

void accept_comments_in_any_encoding(model::FileReading& reading) {
  if (!reading.why.empty() && reading.saved && docker::is_utf8_outside_comments(*reading.saved))
    reading = {reading.saved, {}};
}

}  // namespace planner::compose
