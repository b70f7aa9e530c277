// Files that a stack names, and those that it needs beside it.
#include <fmt/format.h>

#include <set>
#include <vector>

#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/index.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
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

}  // namespace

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

}  // namespace planner::rules::file_not_read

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

}  // namespace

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

}  // namespace planner::rules::file_not_there

namespace planner::rules::password_in_plan {
namespace {

/// The name or the file of a secret is no password.
bool names_object(const std::string& path) {
  return !path.starts_with("services.") || path.find(".secrets") != std::string::npos ||
         path.find(".configs") != std::string::npos;
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  if (facts.cluster.stacks.empty()) return {};
  const model::StackInput* input = facts.cluster.stacks.front().input.get();
  if (input == nullptr) return {};
  std::vector<text::Finding> findings;
  std::set<std::string> named;
  for (const model::FixedVariable& variable : input->outside.fixed) {
    const auto value = variable.scope->known.find(variable.name);
    if (value == variable.scope->known.end() || names_object(variable.path) ||
        !docker::holds_password(variable.name, docker::escape_dollars(value->second)) ||
        !named.insert(variable.name).second)
      continue;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format("{} has the variable {}, whose value decides the conversion", variable.path,
                                 text::shortened(variable.name)),
                     "the stack file of the plan shows that password in plain text"},
         .file = variable.where.file > 0 ? facts.cluster.compose_source.files[at(variable.where.file)] : "",
         .where = variable.where,
         .help = "keep the password out of this setting, or do not commit the plan"});
  }
  return findings;
}

}  // namespace planner::rules::password_in_plan

namespace planner::rules::stack_file_incomplete {

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  if (stack.why_incomplete.empty()) return {};
  return {
      {.severity = text::Severity::info,
       .message = "this file was not checked as a stack, because " + stack.why_incomplete,
       .help = "lint the files that Docker gets, with -c for each. To skip this one, add it to exclude under [lint]"}};
}

}  // namespace planner::rules::stack_file_incomplete
