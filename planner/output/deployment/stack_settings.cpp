#include "planner/output/deployment/stack_settings.hpp"

#include <algorithm>
#include <utility>

#include "planner/base/docker/entry_lists.hpp"
#include "planner/base/docker/escapes.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/yaml/yaml_edit.hpp"

namespace planner::deployment {
namespace {

bool has_open_name(const yaml::YamlField& entry) { return entry.value.open && !entry.value.open->name.empty(); }

/// The conversion gave the object this name for the digest in it, and the user gave it none.
bool is_name_of_deploy(const yaml::YamlField& entry) {
  return entry.key == "name" && entry.value.open && entry.value.open->parts.empty();
}

/// A mount that the conversion has taken apart becomes one text again.
void take_open_text(yaml::YamlValue& value) {
  value.kind = yaml::YamlValue::Kind::scalar;
  value.is_text = value.is_text || !value.entries.empty();
  value.entries.clear();
  value.text = docker::print_template(value.open->parts);
}

/// `place` has the service and the path of `value`.
void add_texts(yaml::YamlValue& value, const docker::KeyBranch* branch, const StackSetting& place,
               std::vector<StackSetting>& settings) {
  if (value.open) take_open_text(value);
  if (std::ranges::any_of(value.entries, has_open_name)) docker::make_list_of_entries(value, docker::BareEntry::empty);
  if (place.service.empty()) std::erase_if(value.entries, is_name_of_deploy);
  if (value.is_scalar())
    settings.push_back({&value, place.service, place.path, branch == nullptr ? nullptr : branch->key});
  for (yaml::YamlValue& item : value.items)
    add_texts(item, branch == nullptr ? nullptr : branch->items(), place, settings);
  for (yaml::YamlField& entry : value.entries) {
    if (entry.key.starts_with("x-") && place.path.empty()) continue;
    StackSetting below = place;
    if (place.path.empty()) below.path = entry.key;
    if (place.path == "deploy") below.path += "." + entry.key;
    if (below.is_in_environment() && entry.value.is_mapping())
      docker::make_list_of_entries(entry.value, docker::BareEntry::null);
    add_texts(entry.value, branch == nullptr ? nullptr : branch->entry(entry.key), below, settings);
    if (place.path.empty() && entry.value.is_scalar() && (entry.key == "command" || entry.key == "entrypoint"))
      settings.back().is_command_line = true;
  }
}

}  // namespace

std::vector<StackSetting> open_settings(yaml::YamlValue& stack) {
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

const model::StackInput& input_of(const model::Cluster& cluster, std::string_view service) {
  static const model::StackInput none;
  const model::StackSource* found = cluster.stacks.empty() ? nullptr : &cluster.stacks.front();
  for (const model::StackSource& stack : cluster.stacks)
    if (stack.content && service.starts_with(stack.prefix + "_") &&
        std::ranges::count(stack.content->services, service.substr(stack.prefix.size() + 1), &model::Service::name) > 0)
      found = &stack;
  return found == nullptr || !found->input ? none : *found->input;
}

std::string escaped_for_swarm(const StackSetting& setting, const std::string& filled) {
  if (setting.is_command_line) return docker::escape_comments(setting.value->text, filled);
  return setting.is_in_environment() ? docker::escape_braces(filled) : filled;
}

std::string name_of_entry(const std::string& entry) { return entry.substr(0, entry.find('=')); }

}  // namespace planner::deployment
