#include "planner/input/stackfile/with_defaults.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <set>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/read_stack.hpp"

namespace planner::stackfile {
namespace {

using Path = std::vector<std::string>;

/// Calls `visit(value, default, key, path)`. `branch` and the key are null where the table of keys ends.
template <class Value, class Visit>
void each_default(Value& value, const docker::KeyBranch* branch, Path& path, const Visit& visit) {
  const auto enter = [&](Value& inner, const docker::KeyBranch* below, std::string name) {
    path.push_back(std::move(name));
    each_default(inner, below, path, visit);
    path.pop_back();
  };
  for (auto& entry : value.entries)
    if (entry.key != "environment")
      enter(entry.value, branch == nullptr ? nullptr : branch->entry(entry.key), text::shortened(entry.key));
  for (std::size_t i = 0; i < value.items.size(); ++i)
    enter(value.items[i], branch == nullptr ? nullptr : branch->items(), std::to_string(i));
  if (!docker::holds_variable(value.text) || value.text.find("-}") != std::string::npos) return;
  if (const std::optional<std::string> text = docker::default_of(value.text))
    visit(value, *text, branch == nullptr ? nullptr : branch->key, path);
}

/// Replaces the value as the client does. Returns false, and changes nothing, if the client cannot convert the default.
bool settle(yaml::YamlValue& value, const std::string& text, const docker::ComposeKey* key) {
  const bool is_cast = key != nullptr && key->value.has(docker::kCast);
  if (is_cast && !docker::can_be_cast(text, docker::cast_of(*key))) return false;
  value.text = docker::escape_dollars(text);
  value.is_text = !is_cast;
  if (is_cast && docker::cast_of(*key) == docker::kBoolean)
    value.text = docker::docker_boolean(text) == true ? "true" : "false";
  return true;
}

StackTrouble not_cast(const yaml::YamlValue& value, const std::string& text, const docker::ComposeKey& key,
                      const Path& path) {
  return {
      .kind = StackTrouble::Kind::misshapen,
      .path = fmt::format("{}", fmt::join(path, ".")),
      .service = path.front() == "services" ? path[1] : "",
      .where = value.where,
      .detail = fmt::format("{}, not \"{}\"", docker::words_of_shapes(docker::cast_of(key)), text::shortened(text))};
}

}  // namespace

std::optional<StackFile> with_defaults(const StackFile& file) {
  bool has_default = false;
  Path top;
  each_default(file.root, nullptr, top, [&](const auto&...) { has_default = true; });
  if (!has_default) return std::nullopt;
  yaml::YamlValue root = file.root;
  std::vector<StackTrouble> refused;
  std::set<text::SourceRange> seen;  // an alias repeats its anchor
  each_default(root, &docker::compose_key_tree(), top,
               [&](yaml::YamlValue& value, const std::string& text, const docker::ComposeKey* key, const Path& path) {
                 if (!settle(value, text, key) && seen.insert(value.where).second)
                   refused.push_back(not_cast(value, text, *key, path));
               });
  StackFile stack = read_stack(std::move(root), file.file);
  // What has the wrong type now had it before, or is among the refused.
  std::erase_if(stack.troubles, [](const StackTrouble& each) {
    return each.kind == StackTrouble::Kind::misshapen && !each.pattern.empty();
  });
  std::ranges::move(refused, std::back_inserter(stack.troubles));
  return stack;
}

}  // namespace planner::stackfile
