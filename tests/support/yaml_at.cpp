#include "tests/support/yaml_at.hpp"

#include <algorithm>
#include <stdexcept>

#include "planner/base/yaml/yaml_tree.hpp"

namespace planner::test {
namespace {

std::string as_text(const yaml::YamlValue& value) {
  if (value.is_null()) return "null";
  if (value.is_scalar()) return value.text;
  std::string text;
  for (const yaml::YamlValue& item : value.items) text += (text.empty() ? "" : " | ") + as_text(item);
  for (const yaml::YamlField& entry : value.entries)
    text += (text.empty() ? "" : ", ") + entry.key + ": " + as_text(entry.value);
  return value.is_sequence() ? text : "{" + text + "}";
}

const yaml::YamlValue* child(const yaml::YamlValue& value, const std::string& part) {
  if (const yaml::YamlField* entry = value.find(part)) return &entry->value;
  if (!value.is_sequence() || part.find_first_not_of("0123456789") != std::string::npos) return nullptr;
  const std::size_t index = std::stoul(part);
  return index < value.items.size() ? &value.items[index] : nullptr;
}

}  // namespace

yaml::YamlValue parsed(std::string_view yaml) {
  yaml::YamlReading reading = yaml::read_yaml(yaml, "printed.yml");
  if (!reading.root || !reading.refused.empty()) throw std::runtime_error("not valid: " + std::string(yaml));
  return std::move(*reading.root);
}

std::string yaml_at(const yaml::YamlValue& root, const std::string& path) {
  const yaml::YamlValue* value = &root;
  for (std::size_t begin = 0; begin <= path.size() && value != nullptr;) {
    const std::size_t end = std::min(path.find('.', begin), path.size());
    value = child(*value, path.substr(begin, end - begin));
    begin = end + 1;
  }
  return value == nullptr ? "(none)" : as_text(*value);
}

}  // namespace planner::test
