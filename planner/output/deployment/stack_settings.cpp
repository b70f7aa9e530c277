#include "planner/output/deployment/stack_settings.hpp"

#include <utility>

#include "planner/base/yaml/yaml_edit.hpp"

namespace planner::deployment {
namespace {

void make_list_of_entries(yaml::YamlValue& environment) {
  yaml::YamlValue list = yaml::new_sequence(environment);
  for (const yaml::YamlField& entry : environment.entries)
    list.items.push_back(
        yaml::new_text(entry.value.is_null() ? entry.key : entry.key + "=" + entry.value.text, entry.value));
  environment = std::move(list);
}

/// `place` has the service and the path of `value`.
void add_texts(yaml::YamlValue& value, const docker::KeyBranch* branch, const StackSetting& place,
               std::vector<StackSetting>& settings) {
  if (value.is_scalar())
    settings.push_back({&value, place.service, place.path, branch == nullptr ? nullptr : branch->key});
  for (yaml::YamlValue& item : value.items)
    add_texts(item, branch == nullptr ? nullptr : branch->items(), place, settings);
  for (yaml::YamlField& entry : value.entries) {
    if (entry.key.starts_with("x-") && place.path.empty()) continue;
    StackSetting below = place;
    if (place.path.empty()) below.path = entry.key;
    if (place.path == "deploy") below.path += "." + entry.key;
    if (below.is_in_environment() && entry.value.is_mapping()) make_list_of_entries(entry.value);
    add_texts(entry.value, branch == nullptr ? nullptr : branch->entry(entry.key), below, settings);
    if (place.path.empty() && entry.value.is_scalar() && (entry.key == "command" || entry.key == "entrypoint"))
      settings.back().is_command_line = true;
  }
}

}  // namespace

std::vector<StackSetting> settings_of(yaml::YamlValue& stack) {
  std::vector<StackSetting> settings;
  for (yaml::YamlField& section : stack.entries) {
    if (section.key.starts_with("x-")) continue;
    const docker::KeyBranch* branch = docker::compose_key_tree().entry(section.key);
    if (section.key != "services") {
      add_texts(section.value, branch, {.path = section.key}, settings);
      continue;
    }
    for (yaml::YamlField& service : section.value.entries)
      add_texts(service.value, branch->entry(service.key), {.service = service.key}, settings);
  }
  return settings;
}

std::string name_of_entry(const std::string& entry) { return entry.substr(0, entry.find('=')); }

}  // namespace planner::deployment
