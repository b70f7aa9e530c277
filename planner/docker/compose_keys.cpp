#include "planner/docker/compose_keys.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <unordered_map>

#include "planner/docker/compose_key_tables.hpp"
#include "planner/docker/docker_values.hpp"
#include "planner/docker/names.hpp"
#include "planner/docker/variables.hpp"
#include "planner/yaml/yaml_scalar.hpp"

namespace planner::docker {

std::span<const std::span<const ComposeKey>> compose_keys() {
  static const std::array<std::span<const ComposeKey>, 4> tables{object_keys(), connection_keys(), deploy_keys(),
                                                                 process_keys()};
  return tables;
}

const ComposeKey* find_compose_key(std::string_view path) {
  static const auto by_path = [] {
    std::unordered_map<std::string_view, const ComposeKey*> keys;
    for (const std::span<const ComposeKey> table : compose_keys())
      for (const ComposeKey& key : table) keys.emplace(key.path, &key);
    return keys;
  }();
  const auto found = by_path.find(path);
  return found == by_path.end() ? nullptr : found->second;
}

const ComposeKey* find_compose_key(std::string_view parent, std::string_view key) {
  const auto below = [&](std::string_view name) {
    if (parent.empty()) return find_compose_key(name);
    fmt::memory_buffer path;
    for (const std::string_view part : {parent, std::string_view("."), name}) path.append(part);
    return find_compose_key(std::string_view(path.data(), path.size()));
  };
  if (std::ranges::none_of(key, [](char c) { return c == '.' || c == '*' || c == '['; }))
    if (const ComposeKey* own = below(key)) return own;
  if (key.starts_with("x-"))
    if (const ComposeKey* extension = below("x-*")) return extension;
  return below("*");
}

Shapes shapes_of(const yaml::YamlValue& value, const ComposeKey& key) {
  switch (value.kind) {
    case yaml::YamlValue::Kind::null: return kNull;
    case yaml::YamlValue::Kind::sequence: return kList;
    case yaml::YamlValue::Kind::mapping: return kMap;
    case yaml::YamlValue::Kind::scalar: break;
  }
  switch (yaml::type_of(value)) {
    case yaml::ScalarType::integer: return kInteger | kNumber;
    case yaml::ScalarType::real:
      return is_whole_number(value) && !key.value.has(kNoReal) ? kInteger | kNumber : kNumber;
    case yaml::ScalarType::boolean: return kBoolean;
    case yaml::ScalarType::timestamp:  // the reader makes a time of it, which becomes a text again only where numbers
                                       // do
      if ((key.value.shapes & (kText | kNumber)) != (kText | kNumber)) return 0;
      break;
    default: break;
  }
  const bool becomes_any = key.value.has(kCast) && holds_variable(value.text);
  return becomes_any ? kText | kInteger | kNumber | kBoolean : kText;
}

std::string words_of_shapes(Shapes shapes) {
  std::vector<std::string_view> words;
  if ((shapes & kText) != 0) words.push_back("a text");
  if ((shapes & kNumber) != 0)
    words.push_back("a number");
  else if ((shapes & kInteger) != 0)
    words.push_back("a whole number");
  if ((shapes & kBoolean) != 0) words.push_back("true or false");
  if ((shapes & kList) != 0) words.push_back("a list");
  if ((shapes & kMap) != 0) words.push_back("a mapping");
  if ((shapes & kNull) != 0) words.push_back("nothing");
  return fmt::format("{}", fmt::join(words, " or "));
}

bool may_be_named(const ComposeKey& key, std::string_view name) {
  if (!key.value.has(kPlainName)) return !name.empty() || key.value.has(kEmptyName);
  return !name.empty() &&
         std::ranges::all_of(name, [](char c) { return text::is_ascii_alnum(c) || c == '.' || c == '_' || c == '-'; });
}

}  // namespace planner::docker
