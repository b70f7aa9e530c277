#include "planner/edits/file_edits/written_input.hpp"

#include <algorithm>

#include "planner/base/model/service_origin.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/base/yaml/yaml_tree.hpp"
#include "planner/edits/file_edits/mount_index.hpp"
#include "planner/input/layout/short_names.hpp"
#include "planner/input/stackfile/mere_pin.hpp"

namespace planner::file_edits {
namespace {

/// An alias has the position of its anchor.
void add_user(std::string_view service, const yaml::YamlValue& value,
              std::map<text::SourceRange, std::set<std::string_view>>& users) {
  users[value.where].insert(service);
  for (const yaml::YamlField& entry : value.entries) add_user(service, entry.value, users);
}

}  // namespace

bool WrittenInput::is_in_spec(const model::Service& service) const {
  if (!has_spec() || cluster.has_given_stacks()) return false;
  const model::StackSource* stack = model::find_stack(cluster, service.stack);
  return stack == nullptr || stack->files.empty() || service.where != cluster.compose[stack->files.front()].where;
}

std::vector<std::string> WrittenInput::keys_in_spec(const model::Service& service,
                                                    const std::vector<std::string>& keys) const {
  std::vector<std::string> path{"services", service.key()};
  if (const model::StackSource* stack = model::find_stack(cluster, service.stack);
      stack != nullptr && stack->is_listed() && !stack->of_cluster)
    path.insert(path.begin(), {"stacks", stack->name});
  // A second key for a setting is an error, so an edit goes to the key of Compose that the spec has for it.
  const std::string setting(keys.empty() ? "" : layout::setting_of(keys.front()));
  const bool has_other = service.compose_keys && service.compose_keys->written.contains(setting);
  if (has_other) std::ranges::copy(service.compose_keys->written.at(setting), std::back_inserter(path));
  path.insert(path.end(), keys.begin() + (has_other ? 1 : 0), keys.end());
  return path;
}

std::vector<int> WrittenInput::files_of_stack(std::string_view stack) const {
  std::vector<int> files;
  const model::StackSource* source = model::find_stack(cluster, stack);
  if (source == nullptr || facts.stack_texts.empty()) return files;
  for (const std::size_t file : source->followed_files)  // The user's files override these.
    if (cluster.compose[file].named_by == model::ComposeFile::NamedBy::include)
      files.push_back(static_cast<int>(file) + 1);
  for (const std::size_t file : source->files) files.push_back(static_cast<int>(file) + 1);
  return files;
}

bool WrittenInput::has_several_stacks(int file) const {
  const std::vector<std::string>& paths = cluster.compose_source.files;
  if (uses_of_files_.empty())
    for (const std::string& path : paths) ++uses_of_files_[path];
  return file > 0 && cluster.stacks.size() > 1 && uses_of_files_.at(paths[at(file)]) > 1;
}

const WrittenInput::File& WrittenInput::file_at(int file) const {
  const auto [found, is_new] = files_.try_emplace(file);
  File& read = found->second;
  if (!is_new || file <= 0 || file >= std::ssize(facts.stack_texts)) return read;
  read.root = yaml::read_yaml(facts.stack_texts[at(file)], "").root.value_or(yaml::YamlValue());
  yaml::mark_file(read.root, file);
  for (const std::string_view section : {"services", "volumes"})
    if (const yaml::YamlValue* objects = read.root.get(section))
      for (const yaml::YamlField& each : objects->entries) read.definitions[{section, each.key}] = &each.value;
  if (const yaml::YamlValue* services = read.root.get("services"))
    for (const yaml::YamlField& service : services->entries)
      for (const std::string_view key : {"deploy", "volumes"})
        if (const yaml::YamlValue* value = service.value.get(key)) add_user(service.key, *value, read.users);
  return read;
}

std::string WrittenInput::as_written(const model::Service& service, const model::Text& constraint) const {
  const int file = constraint.where.file;
  const yaml::YamlValue* list =
      file <= 0 ? nullptr : definition(file, "services", model::origin_of(cluster, service).key);
  for (const std::string_view key : {"deploy", "placement", "constraints"})
    list = list == nullptr ? nullptr : list->get(key);
  if (list == nullptr) return *constraint;
  const auto item = std::ranges::find(list->items, constraint.where, &yaml::YamlValue::where);
  return item == list->items.end() ? *constraint : item->text;
}

bool WrittenInput::is_pin(const model::Service& service, const model::Text& constraint) const {
  return stackfile::is_mere_pin(*constraint, service, cluster.services) &&
         stackfile::is_mere_pin(as_written(service, constraint), service, cluster.services);
}

bool WrittenInput::is_repeated(const yaml::YamlValue& value) const {
  const auto& users = file_at(value.where.file).users;
  const auto found = users.find(value.where);
  return found != users.end() && found->second.size() > 1;
}

const yaml::YamlValue& WrittenInput::root(int file) const { return file_at(file).root; }

const yaml::YamlValue* WrittenInput::definition(int file, std::string_view section, std::string_view key) const {
  const auto& definitions = file_at(file).definitions;
  const auto found = definitions.find({section, key});
  return found == definitions.end() ? nullptr : found->second;
}

const MountIndex& WrittenInput::mounts() const {
  if (!mounts_) mounts_ = std::make_shared<const MountIndex>(*this);
  return *mounts_;
}

const application::Part* WrittenInput::part_of(const model::Service& service) const {
  if (parts_.empty())
    for (const application::Part& part : facts.application.parts)
      if (part.kind == application::PartKind::service) parts_.emplace(part.id, &part);
  const auto found = parts_.find(service.declared_name());
  return found == parts_.end() ? nullptr : found->second;
}

}  // namespace planner::file_edits
