#include "planner/commands/pipeline/fill_objects.hpp"

#include <fmt/format.h>

#include <optional>
#include <utility>

#include "planner/base/docker/escapes.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/checksums.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/commands/pipeline/fill_settings.hpp"

namespace planner::pipeline {
namespace {

yaml::YamlValue& definition_in(yaml::YamlValue& tree, const std::string& kind, const std::string& key) {
  return yaml::mapping_in(yaml::mapping_in(tree, kind + "s"), key);
}

/// Without a value for its variable, an object stays external, so that a user can also create it by hand.
std::optional<std::string> content_of(const model::InlineObject& object, UnsetVariables& unset) {
  const text::VariableScope& scope = *object.content->scope;
  const auto value = scope.known.find(object.variable);
  if (object.variable.empty() || (value != scope.known.end() && !value->second.empty()))
    return filled_content(*object.content, object.kind + "s", unset);
  if (value == scope.known.end()) unset.add_optional(scope, object.variable, {.path = object.kind + "s"});
  return std::nullopt;
}

void add_digest(const std::string& stack, const std::string& key, const std::string& digest,
                yaml::YamlValue& definition) {
  const yaml::YamlValue* name = definition.get("name");
  const std::string plain = name != nullptr ? name->text : fmt::format("{}_{}", stack, key);
  yaml::set(definition, "name", yaml::new_text(docker::name_with_digest(plain, digest)));
}

}  // namespace

void define_inline_objects(const model::StackInput& input, Reader reader, UnsetVariables& unset, yaml::YamlValue& tree,
                           FilledStack& stack) {
  for (const model::InlineObject& object : input.outside.inline_objects) {
    FilledObject& filled = stack.inline_objects.emplace_back(FilledObject{object.kind, object.key, object.variable});
    if (reader == Reader::docker && !object.variable.empty()) continue;
    filled.content = content_of(object, unset);
    if (!filled.content) continue;
    // The client converts an empty file, and the deploy puts the content into its request. So no file has it.
    yaml::YamlValue definition = yaml::new_mapping(object.definition);
    if (reader == Reader::deploy)
      yaml::set(definition, "file", yaml::new_text("/dev/null"));
    else
      yaml::set(definition, "external", yaml::new_flag(true));
    for (const yaml::YamlField& entry : object.definition.entries)
      if (entry.key == "name" ||
          (reader == Reader::deploy && (entry.key == "labels" || entry.key == "template_driver")))
        definition.entries.push_back(entry);
    definition_in(tree, object.kind, object.key) = std::move(definition);
  }
}

void name_objects(const model::StackInput& input, yaml::YamlValue& tree, FilledStack& stack) {
  for (const auto& [key, digest] : input.outside.secret_digests)
    add_digest(stack.name, key, digest, definition_in(tree, "secret", key));
  for (FilledObject& object : stack.inline_objects) {
    yaml::YamlValue& definition = definition_in(tree, object.kind, object.key);
    if (object.content) add_digest(stack.name, object.key, text::hash_of(*object.content), definition);
    const yaml::YamlValue* name = definition.get("name");
    object.name = name == nullptr ? object.key : docker::literal_of(name->text);
  }
}

}  // namespace planner::pipeline
