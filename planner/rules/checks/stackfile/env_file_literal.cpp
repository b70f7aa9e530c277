// Env files with values that Compose would change and `docker stack deploy` does not.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::env_file_literal {
namespace {

std::string names_of(const stackfile::StackEnvFile& file) {
  std::vector<std::string> names;
  for (const std::string& name : file.literal) names.push_back(text::shortened(name));
  if (file.literals > names.size()) names.push_back(fmt::format("{} more", file.literals - names.size()));
  return text::enumerate(names);
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  for (const stackfile::StackEnvFile& file : stack.env_files)
    if (file.literals > 0)
      findings.push_back(
          {.severity = text::Severity::warning,
           .message = {fmt::format("services.{} reads {} from {}", file.service, names_of(file),
                                   text::shortened(file.path)),
                       "unlike Compose, docker stack deploy keeps quotes, $NAME and # comments as part of the value"},
           .where = file.where,
           .place = file.service,
           .help = "write the values without quotes, variables and comments; or deploy the stack of "
                   "swarmplan plan, which reads the file as Compose does"});
  return findings;
}

}  // namespace

extern const RulePage page;  // env_file_literal.md

extern const Rule rule{
    .name = "env-file-literal",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::env_file_literal
