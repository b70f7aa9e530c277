// Env files with a line that docker stack deploy refuses.
#include <fmt/format.h>

#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::env_file_refused {
namespace {

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  for (const stackfile::StackEnvFile& file : stack.env_files)
    if (!file.conversion.empty())
      findings.push_back(unless_set(
          file.assumed,
          {.message = {fmt::format("services.{}.env_file: {} cannot be read: {}", file.service,
                                   text::shortened(file.path), file.refused),
                       "docker stack deploy refuses or misreads it"},
           .where = file.where,
           .place = file.service,
           .help = file.conversion,
           .has_lines = true}));
    else if (file.refused_line > 0)
      findings.push_back(unless_set(
          file.assumed,
          {.message = {fmt::format("services.{}.env_file: line {} of {} {}, and docker stack deploy stops there",
                                   file.service, file.refused_line, text::shortened(file.path), file.refused),
                       "nothing is deployed"},
           .where = file.where,
           .place = file.service,
           .help = "NAME=value on a line, without blanks before the = and without export"}));
  return findings;
}

}  // namespace

extern const RulePage page;  // env_file_refused.md

extern const Rule rule{
    .name = "env-file-refused",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .refused = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::env_file_refused
