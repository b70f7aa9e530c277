// Env files with values that Compose would change and `docker stack deploy` does not.
#include <fmt/format.h>

#include <algorithm>

#include "planner/rules/rule.hpp"
#include "planner/stackfile/key_shapes.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::env_file_literal {
namespace {

constexpr std::string_view stack_file = R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    env_file: api.env
)";

constexpr text::SourceFile bad[] = {{"stack.yml", stack_file}, {"api.env", "GREETING=\"good day\"\n"}};

constexpr text::SourceFile good[] = {{"stack.yml", stack_file}, {"api.env", "GREETING=good day\n"}};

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
           .message = fmt::format("services.{}.env_file: of {} in {} the container gets everything after the =, "
                                  "including quotes, $NAME and #, which Compose would interpret",
                                  file.service, names_of(file), text::shortened(file.path)),
           .where = file.where,
           .place = file.service,
           .help = "write the bare value; or plan with [stack] compose, which reads the file as Compose does"});
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "env-file-literal",
    .severity = text::Severity::warning,
    .summary = "an env file with quotes, variables or comments behind values",
    .why =
        "To docker stack deploy an env file is NAME=value and nothing else: NAME=\"a b\" gives the container the "
        "quotes "
        "too, NAME=$HOME/x a dollar sign, NAME=a # b the comment. docker compose reads the same file as a shell would, "
        "so what worked there silently breaks in the Swarm. Checked if the file is next to the stack file.\n"
        "Source: https://github.com/docker/cli/blob/master/pkg/kvfile/kvfile.go; seen on engines 20.10 and 28",
    .fix = "Write the value as the container must get it, without quotes. A value of several lines goes into a config.",
    .automatic = by_hand::kElsewhere,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::env_file_literal
