// Files that a stack uses and that do not exist.
#include <fmt/format.h>

#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::file_not_there {
namespace {

void check_objects(std::string_view section, const std::vector<stackfile::StackObject>& objects,
                   std::vector<text::Finding>& findings) {
  for (const stackfile::StackObject& object : objects)
    if (object.absent)
      findings.push_back({.severity = text::Severity::info,
                          .message = {fmt::format("{}.{} needs the file {}", section, text::shortened(object.key),
                                                  text::shortened(*object.file)),
                                      "it is missing, so docker stack deploy fails"},
                          .where = object.file.where,
                          .help = "create the file before you deploy; or create the secret or config in the Swarm "
                                  "yourself, and set external: true",
                          .bearing = {.things = {text::shortened(*object.file)}}});
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  for (const stackfile::StackEnvFile& file : stack.env_files)
    if (file.absent)
      findings.push_back(
          {.severity = text::Severity::info,
           .message = {fmt::format("services.{} needs the env file {}", file.service, text::shortened(file.path)),
                       "it is missing, so docker stack deploy fails"},
           .where = file.where,
           .place = file.service,
           .help = "create the file before you deploy. Its path is relative to the stack file, or with -c - to the "
                   "working directory",
           .bearing = {.things = {text::shortened(file.path)}}});
  check_objects("secrets", stack.secrets, findings);
  check_objects("configs", stack.configs, findings);
  return findings;
}

}  // namespace

extern const RulePage page;  // file_not_there.md

extern const Rule rule{
    .name = "file-not-there",
    .severity = text::Severity::info,
    .harm = model::Harm::start,
    .only_if = "you put {} in place before you deploy",
    .on_keys = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::file_not_there
