// Files that a stack uses and that swarmplan may not look at.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::file_not_read {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    env_file: ../api.env
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    env_file: api.env
)"},
                                     {"api.env", "LEVEL=debug\n"}};

text::Finding not_read(std::string_view key, const stackfile::WrittenText& path, const std::string& why) {
  return {.severity = text::Severity::info,
          .message = fmt::format("{}: {} was not read, so docker stack deploy may miss or refuse it", key,
                                 text::shortened(path.text)),
          .where = path.where,
          .help = why};
}

void check_objects(std::string_view section, const std::vector<stackfile::StackObject>& objects,
                   std::vector<text::Finding>& findings) {
  for (const stackfile::StackObject& object : objects)
    if (!object.barred.empty())
      findings.push_back(
          not_read(fmt::format("{}.{}", section, text::shortened(object.key)), *object.file, object.barred));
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

extern const Rule rule{
    .name = "file-not-read",
    .severity = text::Severity::info,
    .summary = "an env file, or the file of a secret or config, outside of the repository or of --root",
    .why =
        "A stack file may come from anybody, so swarmplan does not look at files outside of the repository, and does "
        "not say whether they exist. docker stack deploy stops at a file that is missing, at a line of an env file "
        "that it cannot read, and at an empty secret; none of this was checked.\n"
        "Source: https://github.com/docker/cli/blob/master/cli/compose/loader/loader.go",
    .fix = "Move the file into the repository, or give --root a folder that holds both.",
    .automatic = by_hand::kElsewhere,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::file_not_read
