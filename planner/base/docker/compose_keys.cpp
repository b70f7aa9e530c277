#include "planner/base/docker/compose_keys.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <string>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/names.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/yaml/yaml_scalar.hpp"

namespace planner::docker {

std::span<const std::span<const ComposeKey>> compose_keys() {
  static const std::array<std::span<const ComposeKey>, 4> tables{object_keys(), connection_keys(), deploy_keys(),
                                                                 process_keys()};
  return tables;
}

namespace {

constexpr std::string_view kItems = "[]";

/// Removes the first part of a path and returns it.
std::string_view take_part(std::string_view& path) {
  const std::string_view part = path.substr(0, path.find('.'));
  path.remove_prefix(std::min(part.size() + 1, path.size()));
  return part;
}

const KeyBranch* named(const KeyBranch& parent, std::string_view name) {
  for (const KeyBranch& branch : parent.below)
    if (branch.name.size() == name.size() && branch.name[0] == name[0] && branch.name == name) return &branch;
  return nullptr;
}

void add_row(KeyBranch& top, const ComposeKey& key) {
  KeyBranch* branch = &top;
  for (std::string_view path = key.path; !path.empty();) {
    const std::string_view name = take_part(path);
    std::vector<KeyBranch>& below = branch->below;
    const auto found = std::ranges::find(below.rbegin(), below.rend(), name, &KeyBranch::name);  // tables are sorted
    branch = found != below.rend() ? &*found : &below.emplace_back(KeyBranch{name});
  }
  branch->key = &key;
}

const KeyBranch* branch_at(std::string_view path) {
  const KeyBranch* branch = path.ends_with('.') ? nullptr : &compose_key_tree();
  while (branch != nullptr && !path.empty()) branch = named(*branch, take_part(path));
  return branch;
}

const ComposeKey* key_of(const KeyBranch* branch) { return branch == nullptr ? nullptr : branch->key; }

}  // namespace

const KeyBranch* KeyBranch::entry(std::string_view written) const {
  if (const KeyBranch* own = written == kItems ? nullptr : named(*this, written)) return own;
  if (const KeyBranch* extension = written.starts_with("x-") ? named(*this, "x-*") : nullptr) return extension;
  return named(*this, "*");
}

const KeyBranch* KeyBranch::items() const { return named(*this, kItems); }

const KeyBranch& compose_key_tree() {
  static const KeyBranch tree = [] {
    KeyBranch top;
    for (const std::span<const ComposeKey> table : compose_keys())
      for (const ComposeKey& key : table) add_row(top, key);
    return top;
  }();
  return tree;
}

const ComposeKey* find_compose_key(std::string_view path) { return key_of(branch_at(path)); }

const ComposeKey* find_compose_key(std::string_view parent, std::string_view key) {
  const KeyBranch* branch = branch_at(parent);
  return branch == nullptr ? nullptr : key_of(branch->entry(key));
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
    case yaml::ScalarType::timestamp:  // the reader makes a time of it, which most keys for texts refuse
      if ((key.value.shapes & (kText | kNumber)) != (kText | kNumber) && !key.value.has(kTimeAsText)) return 0;
      break;
    default: break;
  }
  const bool becomes_any = key.value.has(kCast) && holds_variable(value.text);
  return becomes_any ? kText | kInteger | kNumber | kBoolean : kText;
}

Shapes cast_of(const ComposeKey& key) {
  if ((key.value.shapes & kBoolean) != 0) return kBoolean;
  return key.value.form == Form::ratio ? kNumber : kInteger;  // also where the schema says number
}

bool can_be_cast(std::string_view text, Shapes cast) {
  if (cast == kBoolean) return docker_boolean(text).has_value();
  if (cast == kNumber) return docker_number(text).has_value();
  if (text.starts_with('+') || text.starts_with('-')) text.remove_prefix(1);
  return !text.empty() && std::ranges::all_of(text, text::is_digit);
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

std::optional<int> parse_format_version(std::string_view text) {
  if (text.empty() || text == "3") return kNewestFormat;
  if (!text.starts_with("3.")) return std::nullopt;
  const std::string_view digits = text.substr(2);
  int minor = -1;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), minor);
  const bool plain = error == std::errc() && end == digits.data() + digits.size() && digits == std::to_string(minor);
  return plain && minor >= 0 && minor <= kNewestFormat ? std::optional(minor) : std::nullopt;
}

}  // namespace planner::docker
