// Secrets and configs that have no content and are not external.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"

namespace planner::rules::object_without_content {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    secrets: [password]
secrets:
  password:
    name: password-1
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    secrets: [password]
secrets:
  password:
    name: password-1
    external: true
)"}};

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
    if (object.external || object.from_file || !object.driver.empty()) continue;
    if (has_refused_content(stack, section, object)) continue;
    findings.push_back({.message = fmt::format("{}.{} has neither file nor external: true: docker stack deploy finds "
                                               "no content for it and stops after it has created the networks",
                                               section, object.key),
                        .where = object.where,
                        .help = "external: true for one that exists, file for one that the stack makes"});
  }
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  check_objects(stack, "secrets", stack.secrets, findings);
  check_objects(stack, "configs", stack.configs, findings);
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "object-without-content",
    .severity = text::Severity::error,
    .refused = true,
    .summary = "a secret or config with neither file nor external",
    .why =
        "docker stack deploy makes every secret and config of the file, those that no service names too, and reads "
        "the content of each from its `file`. Where there is none it reads the folder and stops (is a directory): "
        "the networks are made and 0 services are. `name` alone names what is to be made, not what exists. docker "
        "stack config accepts it.\n"
        "Source: https://github.com/docker/cli/blob/master/cli/compose/convert/compose.go; seen on clients 20.10 and "
        "28",
    .fix = "Say `external: true` where it exists already, or name the `file` that holds the content.",
    .automatic = by_hand::kUnknown,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::object_without_content
