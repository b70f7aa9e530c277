// external: {name: X}, the old way to name an existing object.
#include <fmt/format.h>

#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/rules/lint_fix/mend.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::external_name_deprecated {
namespace {

void check_section(const stackfile::StackFile& stack, std::string_view section, int name_since,
                   std::vector<text::Finding>& findings) {
  const yaml::YamlField* objects = stack.root.find(section);
  if (objects == nullptr || stack.version < name_since) return;
  for (const yaml::YamlField& object : objects->value.entries) {
    const yaml::YamlField* external = object.value.find("external");
    const yaml::YamlField* name = external == nullptr ? nullptr : external->value.find("name");
    if (name == nullptr || object.value.find("name") != nullptr) continue;  // both are refused, and reported as refused
    findings.push_back(
        {.severity = text::Severity::info,
         .message = {fmt::format("{}.{} uses external.name, which is deprecated", section, text::shortened(object.key)),
                     "docker stack deploy accepts it with a warning"},
         .where = name->where,
         .help = fmt::format("write external: true and name: {}", text::shortened(name->value.text))});
  }
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  check_section(stack, "networks", 5, findings);
  check_section(stack, "volumes", 4, findings);
  check_section(stack, "secrets", 5, findings);
  check_section(stack, "configs", 5, findings);
  return findings;
}

}  // namespace

extern const RulePage page;  // external_name_deprecated.md

extern const Rule rule{
    .name = "external-name-deprecated",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
    .mend = mend_external_name,
};

}  // namespace planner::rules::external_name_deprecated
