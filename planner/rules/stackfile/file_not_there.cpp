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
                          .message = fmt::format("{}.{}: there is no plain file {}: docker stack deploy stops there, "
                                                 "after it has created the networks",
                                                 section, text::shortened(object.key), text::shortened(*object.file)),
                          .where = object.file.where,
                          .help = "put it there before you deploy; or create the object by hand and write external: "
                                  "true",
                          .bearing = {.things = {text::shortened(*object.file)}}});
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  for (const stackfile::StackEnvFile& file : stack.env_files)
    if (file.absent)
      findings.push_back(
          {.severity = text::Severity::info,
           .message = fmt::format("services.{}.env_file: there is no plain file {}: docker stack deploy stops "
                                  "before it makes anything until it is",
                                  file.service, text::shortened(file.path)),
           .where = file.where,
           .place = file.service,
           .help = "put it next to the stack file before you deploy; with -c - paths begin where docker "
                   "runs",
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
