// Merges the compose files of a spec as docker compose does: merges mappings key by key, appends lists, and takes
// scalars from the later file. An entry that both lists contain appears once. !reset removes a key, !override replaces
// its value. Stack files have other rules: see merge_as_deploy.cpp.
#include <algorithm>
#include <array>
#include <utility>

#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

bool equal(const yaml::YamlValue& a, const yaml::YamlValue& b) {
  if (a.kind != b.kind || a.text != b.text || a.is_text != b.is_text) return false;
  if (a.items.size() != b.items.size() || a.entries.size() != b.entries.size()) return false;
  for (std::size_t i = 0; i < a.items.size(); ++i)
    if (!equal(a.items[i], b.items[i])) return false;
  for (std::size_t i = 0; i < a.entries.size(); ++i)
    if (a.entries[i].key != b.entries[i].key || !equal(a.entries[i].value, b.entries[i].value)) return false;
  return true;
}

/// Returns the part of a list item that identifies it across files. Empty if the whole item does.
std::string identity(std::string_view list, const yaml::YamlValue& item) {
  const auto part = [&](std::string_view key) {
    const yaml::YamlField* field = item.find(key);
    return field == nullptr ? std::string("\n") : field->value.text + "\n";
  };
  if (!item.is_mapping()) return {};
  if (list == "ports")
    return part("published") + (item.find("published") != nullptr ? "" : part("target")) + part("protocol");
  if (const yaml::YamlValue* resource = item.get("discrete_resource_spec");
      resource != nullptr && resource->get("kind") != nullptr)
    return resource->get("kind")->text;
  if (list == "volumes") return part("target");
  if (list != "secrets" && list != "configs") return {};
  const std::string target = part(item.find("target") != nullptr ? "target" : "source");
  return target.starts_with('/') ? target : (list == "secrets" ? "/run/secrets/" : "/") + target;
}

void join_lists(std::string_view key, yaml::YamlValue& base, yaml::YamlValue over) {
  for (yaml::YamlValue& item : over.items) {
    const std::string id = identity(key, item);
    const auto same = std::ranges::find_if(base.items, [&](const yaml::YamlValue& old) {
      return id.empty() ? equal(old, item) : identity(key, old) == id;
    });
    if (same == base.items.end())
      base.items.push_back(std::move(item));
    else if (!id.empty())
      *same = std::move(item);
  }
}

bool replaces(std::string_view key) {
  constexpr std::array<std::string_view, 3> keys{"command", "entrypoint", "test"};
  return std::ranges::find(keys, key) != keys.end();
}

/// True if the log driver changes: then its old options do not apply.
bool is_other_driver(std::string_view key, const yaml::YamlValue& base, const yaml::YamlValue& over) {
  const yaml::YamlField* old = base.find("driver");
  const yaml::YamlField* fresh = over.find("driver");
  return key == "logging" && old != nullptr && fresh != nullptr && old->value.text != fresh->value.text;
}

void merge(std::string_view key, yaml::YamlValue& base, yaml::YamlValue over) {
  if (over.is_null()) return;
  if (over.tag == "!override") {
    base = std::move(over);
    return;
  }
  if (base.is_sequence() && over.is_sequence() && !replaces(key)) return join_lists(key, base, std::move(over));
  if (!base.is_mapping() || !over.is_mapping() || is_other_driver(key, base, over)) {
    base = std::move(over);
    return;
  }
  for (yaml::YamlField& entry : over.entries) {
    yaml::YamlValue* old = yaml::value_in(base, entry.key);
    if (entry.value.tag == "!reset")
      yaml::take(base, entry.key);
    else if (old == nullptr)
      base.entries.push_back(std::move(entry));
    else if (key == "environment" && !old->is_mapping())  // A name without a value replaces a value too.
      *old = std::move(entry.value);
    else
      merge(entry.key, *old, std::move(entry.value));
  }
}

/// Removes the !reset tags that matched no key.
void drop_resets(yaml::YamlValue& value) {
  std::erase_if(value.entries, [](const yaml::YamlField& entry) { return entry.value.tag == "!reset"; });
  for (yaml::YamlField& entry : value.entries) drop_resets(entry.value);
}

}  // namespace

void merge_compose(yaml::YamlValue& base, yaml::YamlValue over) {
  merge("", base, std::move(over));
  drop_resets(base);
}

}  // namespace planner::compose
