#include "tests/support/fuzz/compose_text_properties.hpp"

#include <algorithm>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/yaml/yaml_tree.hpp"
#include "tests/support/compose_case.hpp"

namespace planner::test {
namespace {

/// The first key in a stack that deploy refuses.
std::string unheard(const yaml::YamlValue& value, std::string_view table) {
  for (const yaml::YamlField& entry : value.entries) {
    const docker::ComposeKey* key = docker::find_compose_key(table, entry.key);
    if (key == nullptr || key->treatment != docker::Treatment::taken) return std::string(table) + ": " + entry.key;
    if (std::string found = unheard(entry.value, key->path); !found.empty()) return found;
  }
  for (const yaml::YamlValue& item : value.items)
    if (std::string found = unheard(item, std::string(table) + ".[]"); !found.empty()) return found;
  return "";
}

bool line_outside(std::string_view text, const text::SourceRange& where) {
  return where.line < 1 || where.line > std::count(text.begin(), text.end(), '\n') + 1 || where.column < 1;
}

}  // namespace

std::string broken_compose_property(std::string_view text) {
  const ComposeResult result = run({std::string(text)});
  if (result.stack.empty() == result.findings.empty()) return "neither a stack nor a finding, or both";
  for (const text::Finding& finding : result.findings)
    if (finding.message.empty() || (finding.file == "docker-compose.yml" && line_outside(text, finding.where)))
      return "a finding without words, or outside of the text: " + finding.message;
  for (const model::ComposeChange& change : result.changes)
    if (change.explanation.empty() || line_outside(text, change.where))
      return "a change without words, or outside of the text";
  if (result.stack.empty()) return "";
  const yaml::YamlReading reading = yaml::read_yaml(result.stack, "stack.yml");
  if (!reading.root || !reading.refused.empty()) return "a stack that is no YAML: " + result.stack;
  const std::string key = unheard(*reading.root, "");
  return key.empty() ? "" : "a key in the stack that deploy does not take: " + key;
}

}  // namespace planner::test
