// Env files with a line that docker stack deploy refuses.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/stackfile/key_shapes.hpp"

namespace planner::rules::env_file_refused {
namespace {

constexpr std::string_view stack_file = R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    env_file: api.env
)";

constexpr text::SourceFile bad[] = {{"stack.yml", stack_file}, {"api.env", "export LEVEL=debug\n"}};

constexpr text::SourceFile good[] = {{"stack.yml", stack_file}, {"api.env", "LEVEL=debug\n"}};

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  for (const stackfile::StackEnvFile& file : stack.env_files)
    if (file.refused_line > 0)
      findings.push_back(
          {.message = fmt::format("services.{}.env_file: line {} of {} {}, and docker stack deploy "
                                  "stops there: nothing is deployed",
                                  file.service, file.refused_line, text::shortened(file.path), file.refused),
           .where = file.where,
           .place = file.service,
           .help = "NAME=value on a line, without blanks before the = and without export"});
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "env-file-refused",
    .severity = text::Severity::error,
    .refused = true,
    .summary = "an env file with a line that is not NAME=value",
    .why =
        "docker stack deploy accepts NAME=value, NAME alone for what its own shell has, and lines that begin with #. A "
        "blank in the name, as export NAME=value and NAME = value have, an empty name, bytes that are no UTF-8 and "
        "lines of 64 KiB end it before anything is made (variable 'export LEVEL' contains whitespaces); Compose reads "
        "more forms. Checked if the file is next to the stack file.\n"
        "Source: https://github.com/docker/cli/blob/master/pkg/kvfile/kvfile.go; seen on 20.10 and 28",
    .fix = "Write NAME=value, without blanks around the =, without export and without quotes.",
    .automatic = by_hand::kElsewhere,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::env_file_refused
