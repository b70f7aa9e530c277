// Files that a stack uses and that swarmplan may not look at.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::file_not_read {
namespace {

text::Finding not_read(std::string_view key, const model::Text& path, const std::string& why) {
  return {.severity = text::Severity::info,
          .message = {std::string(key), fmt::format("{} was not read, so docker stack deploy may miss or refuse it",
                                                    text::shortened(*path))},
          .where = path.where,
          .help = why};
}

void check_objects(std::string_view section, const std::vector<stackfile::StackObject>& objects,
                   std::vector<text::Finding>& findings) {
  for (const stackfile::StackObject& object : objects)
    if (!object.barred.empty())
      findings.push_back(
          not_read(fmt::format("{}.{}", section, text::shortened(object.key)), object.file, object.barred));
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  for (const stackfile::StackEnvFile& file : stack.env_files) {
    if (file.barred.empty()) continue;
    findings.push_back(
        not_read(fmt::format("services.{}.env_file", file.service), {file.path, file.where}, file.barred));
    findings.back().place = file.service;
  }
  check_objects("secrets", stack.secrets, findings);
  check_objects("configs", stack.configs, findings);
  return findings;
}

}  // namespace

extern const RulePage page;  // file_not_read.md

extern const Rule rule{
    .name = "file-not-read",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::file_not_read
