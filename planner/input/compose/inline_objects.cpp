// Converts the secrets and configs that have `content` or `environment` in place of a file. Docker has no form for
// them, so each becomes external in the stack, and `swarmplan deploy` creates it under a name that follows its content.
#include <fmt/format.h>

#include <utility>

#include "planner/base/docker/names.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/checksums.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

/// A written stack must not show the digest of a value. So an object from a variable has its plain name there, under
/// which the user of plain Docker creates it. A config with variables in its content has no name that Docker can know.
void name_inline_object(Conversion& conversion, yaml::YamlField& object, const model::InlineObject& taken,
                        const std::string& content, const yaml::YamlValue& at) {
  const yaml::YamlValue* own = object.value.get("name");
  const docker::Template plain = own != nullptr ? open_parts(*own) : docker::Template();
  yaml::YamlValue& name = add_digest_to_name(conversion, object, "config", text::hash_of(content), at);
  if (!taken.variable.empty()) return set_open_parts(conversion, name, plain);
  if (!docker::holds_variable(taken.content->parts)) return;
  name.open = std::make_shared<const text::OpenText>(
      text::OpenText{open_parts(name), taken.content->scope, {{.name = conversion.add_stand_in(object.key, "NAME")}}});
}

void take_inline_object(Conversion& conversion, yaml::YamlField& object, const std::string& kind) {
  const bool has_variable = object.value.find("environment") != nullptr;
  const std::string key = has_variable ? "environment" : "content";
  const std::string path = fmt::format("{}s.{}.{}", kind, object.key, key);
  const std::optional<yaml::YamlValue> source = yaml::take(object.value, key);
  if (!source || source->is_null()) return;
  const yaml::YamlValue* file = object.value.get("file");
  if (is_external(object.value) || (file != nullptr && file->where.file <= 0 && source->where.file > 0))
    return conversion.left_out(*source, path,
                               file == nullptr ? "it is external, so it already exists" : "the spec gives it a file");
  if (file != nullptr || object.value.find("content") != nullptr)
    return conversion.error(*source, path, "only one of file, content and environment may be set", "keep one of them");
  if (!source->is_scalar() || (has_variable && !docker::is_variable_name(source->text)))
    return conversion.error(*source, path, has_variable ? "it must be the name of a variable" : "it must be a text");

  text::OpenText content{has_variable ? docker::Template{{.name = source->text}} : open_parts(*source),
                         conversion.scope_at(source->where)};
  conversion.variables.merge(docker::names_in(content.parts));
  const docker::Evaluated now = docker::evaluate(content.parts, content.scope->known);
  const std::size_t largest = kind == "secret" ? docker::kLargestSecret : docker::kLargestConfig;
  const bool is_known = now.is_complete() && !(has_variable && now.text.empty());
  if (is_known && (now.text.empty() || now.text.size() > largest))
    conversion.beyond_swarm(*source, path,
                            fmt::format("it has {} bytes: a {} may have 1 to {}", now.text.size(), kind, largest),
                            "change the content");
  const model::InlineObject& taken = conversion.outside.inline_objects.emplace_back(
      model::InlineObject{kind, object.key, has_variable ? source->text : "",
                          std::make_shared<const text::OpenText>(std::move(content)), object.value});
  std::erase_if(object.value.entries, [](const yaml::YamlField& entry) { return entry.key != "name"; });
  yaml::set(object.value, "external", yaml::new_plain("true", *source));
  if (is_known || !has_variable) name_inline_object(conversion, object, taken, now.text, *source);
  conversion.rewritten(*source, path,
                       fmt::format("becomes an external {}, which swarmplan deploy creates from {}", kind,
                                   has_variable ? "the value of " + source->text : "this content"));
}

}  // namespace

void take_inline_objects(Conversion& conversion, yaml::YamlValue& root) {
  for (const std::string kind : {"secret", "config"})
    if (yaml::YamlValue* objects = yaml::value_in(root, kind + "s"))
      for (yaml::YamlField& object : objects->entries) take_inline_object(conversion, object, kind);
}

}  // namespace planner::compose
