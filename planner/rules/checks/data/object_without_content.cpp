// Secrets and configs that have no content and are not external.
#include <fmt/format.h>

#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::object_without_content {
namespace {

/// Sources that only Compose supports; stack-key-refused reports them.
bool has_refused_content(const stackfile::StackFile& stack, std::string_view section,
                         const stackfile::StackObject& object) {
  const yaml::YamlField* objects = stack.root.find(section);
  const yaml::YamlField* written = objects == nullptr ? nullptr : objects->value.find(object.key);
  return written != nullptr &&
         (written->value.find("content") != nullptr || written->value.find("environment") != nullptr);
}

void check_objects(const stackfile::StackFile& stack, std::string_view section,
                   const std::vector<stackfile::StackObject>& objects, std::vector<text::Finding>& findings) {
  for (const stackfile::StackObject& object : objects) {
    if (object.external || object.from_file || !object.driver->empty()) continue;
    if (has_refused_content(stack, section, object)) continue;
    findings.push_back(unless_set(
        object.assumed_own,
        {.message = {fmt::format("{}.{} has neither file nor external: true", section, object.key),
                     "docker stack deploy finds no content for it and stops after it has created the networks"},
         .where = object.where,
         .help = "external: true for one that exists, file for one that the stack makes"}));
  }
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  check_objects(stack, "secrets", stack.secrets, findings);
  check_objects(stack, "configs", stack.configs, findings);
  return findings;
}

}  // namespace

extern const RulePage page;  // object_without_content.md

extern const Rule rule{
    .name = "object-without-content",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .refused = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::object_without_content
