// Replaces bind mounts with configs, so that the files travel with the stack. A file with a password becomes a secret
// at the same path. Both belong to root and can be read by every user of the container, whose ID only the image knows.
//
// A bind mount of a folder hides what the image has there, such as the default site of nginx. So a folder becomes a
// read-only tmpfs with one config for each file. Swarm refuses an empty config, so an empty file becomes a mount of
// /dev/null.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/checksums.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/config_files.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

std::string without_end_slash(std::string path) {
  while (path.size() > 1 && path.ends_with('/')) path.pop_back();
  return path;
}

/// Returns the path of a bind mount as it begins at the spec, or an empty string.
std::string bound_path_of(const yaml::YamlValue& mount) {
  const yaml::YamlValue *type = mount.get("type"), *source = mount.get("source");
  if (type == nullptr || type->text != "bind" || source == nullptr || mount.get("target") == nullptr ||
      docker::holds_variable(source->text))
    return "";
  return without_end_slash(text::path_from("", docker::literal_of(source->text)));
}

yaml::YamlValue mount_at(const char* type, const std::string& target, const yaml::YamlValue& at) {
  yaml::YamlValue mount = yaml::new_mapping(at);
  yaml::set(mount, "type", yaml::new_text(type, at));
  yaml::set(mount, "target", yaml::new_text(target, at));
  yaml::set(mount, "read_only", yaml::new_plain("true", at));
  return mount;
}

yaml::YamlValue empty_file_at(const std::string& target, const yaml::YamlValue& at) {
  yaml::YamlValue mount = mount_at("bind", target, at);
  yaml::set(mount, "source", yaml::new_text("/dev/null", at));
  return mount;
}

/// Returns the targets of the mounts and configs of a service.
std::vector<std::string> targets_in(const yaml::YamlValue& service) {
  std::vector<std::string> targets;
  for (const std::string_view key : {"volumes", "configs", "secrets"})
    if (const yaml::YamlValue* list = service.get(key))
      for (const yaml::YamlValue& item : list->items)
        if (const yaml::YamlValue* target = item.get("target")) targets.push_back(without_end_slash(target->text));
  return targets;
}

const char* objects_of(const ConfigFiles& found, const std::string& target) {
  if (std::ranges::none_of(found.files, [&](const ConfigFile& file) { return becomes_secret(file, target); }))
    return found.is_folder ? "one config for each file" : "a config";
  return found.is_folder ? "a secret for each file with a password, and a config for each other one" : "a secret";
}

class ConfigMaker {
 public:
  ConfigMaker(Conversion& conversion, const yaml::YamlValue& root, std::span<const model::ComposeFile> paths)
      : conversion_(conversion), earlier_notes_(std::exchange(conversion.changes, {})) {
    for (const model::ComposeFile& each : paths)
      listed_.emplace(without_end_slash(text::path_from("", each.name)), &each);
    for (const std::string_view section : {"configs", "secrets"})
      if (const yaml::YamlValue* objects = root.get(section))
        for (const yaml::YamlField& object : objects->entries) taken_keys_.insert(object.key);
  }

  void convert(yaml::YamlField& service) {
    if (service.value.get("volumes") == nullptr) return;
    const std::vector<std::string> targets = targets_in(service.value);
    std::vector<yaml::YamlValue> mounts = std::exchange(yaml::value_in(service.value, "volumes")->items, {});
    for (yaml::YamlValue& mount : mounts) {
      const std::string path = bound_path_of(mount);
      if (const model::ComposeFile* entry = entry_for(path))
        replace(service, mount, files_at(path, *entry), targets);
      else
        add_to_list(service.value, "volumes", std::move(mount));
    }
    if (service.value.get("volumes")->items.empty()) yaml::take(service.value, "volumes");
  }

  void finish(yaml::YamlValue& root) {
    // Earlier steps have noted that the nodes need each path, and which of its options Docker ignores.
    std::erase_if(earlier_notes_, [&](const model::ComposeChange& note) { return replaced_.contains(note.where); });
    conversion_.changes.insert(conversion_.changes.begin(), earlier_notes_.begin(), earlier_notes_.end());
    for (auto& [object, definition] : definitions_)
      yaml::set(yaml::mapping_in(root, object.first), object.second, std::move(definition));
    for (const auto& [path, entry] : listed_)
      if (mounted_.contains(path))
        conversion_.mounted_entries.insert(entry->where);
      else if (!conversion_.entries_of_others.contains(entry->where))
        refuse(*entry, "no service has a bind mount of " + entry->name,
               "remove it from as_configs, or write the path as it begins at the spec");
  }

 private:
  /// Returns the entry of as_configs that names the path or a folder around it, or null.
  const model::ComposeFile* entry_for(std::string path) {
    const model::ComposeFile* entry = nullptr;
    for (; !path.empty(); path.resize(path.rfind('/') == std::string::npos ? 0 : path.rfind('/')))
      if (const auto found = listed_.find(path); found != listed_.end()) {
        mounted_.insert(path);
        entry = found->second;
      }
    return entry;
  }

  void refuse(const model::ComposeFile& entry, const std::string& trouble, std::string fix) {
    conversion_.errors.push_back({.rule = "invalid-compose",
                                  .message = "as_configs: " + trouble,
                                  .file = conversion_.source.files.front(),
                                  .where = entry.where,
                                  .help = std::move(fix)});
  }

  const ConfigFiles& files_at(const std::string& path, const model::ComposeFile& entry) {
    const auto [known, is_new] = files_.try_emplace(path);
    ConfigFiles& found = known->second;
    if (!is_new) return found;
    found = find_config_files(conversion_.inputs.read, text::path_from(conversion_.spec_folder, path));
    if (!found.trouble.empty()) {
      refuse(entry, found.trouble, found.fix);
      found.files.clear();
    }
    if (found.is_folder) {  // plan --check notices a file that is added later.
      std::string names;
      for (const ConfigFile& file : found.files) names += fmt::format(".{}\n", file.below);
      conversion_.outside.config_digests[path] = text::hash_of(names);
    }
    return found;
  }

  /// Defines the config or the secret of a file once, and returns its key.
  const std::string& key_of(std::string_view section, const std::string& path, const yaml::YamlValue& at) {
    const auto [known, is_new] = keys_.try_emplace({section, path});
    if (!is_new) return known->second;
    std::string stem;
    for (const char letter : path.substr(path.rfind('/') + 1))
      if (text::is_ascii_alnum(letter) || (!stem.empty() && !stem.ends_with('-')))
        stem += text::is_ascii_alnum(letter) ? letter : '-';
    if (stem.empty() || stem.ends_with('-')) stem += "file";
    std::string& key = known->second = stem;
    for (int number = 2; !taken_keys_.insert(key).second; ++number) key = fmt::format("{}-{}", stem, number);
    yaml::YamlValue& definition = definitions_[{section, key}] = yaml::new_mapping(at);
    yaml::set(definition, "file", yaml::new_text(docker::escape_dollars(path), at));
    conversion_.added_objects.insert(key);
    return key;
  }

  yaml::YamlValue grant_of(std::string_view section, const std::string& path, const ConfigFile& file,
                           const std::string& target, const yaml::YamlValue& at) {
    constexpr int kReadAndRun = 0555;
    yaml::YamlValue grant = yaml::new_mapping(at);
    yaml::set(grant, "source", yaml::new_text(key_of(section, path + file.below, at), at));
    yaml::set(grant, "target", yaml::new_text(target, at));
    if (file.is_executable) yaml::set(grant, "mode", yaml::new_plain(fmt::to_string(kReadAndRun), at));
    return grant;
  }

  void replace(yaml::YamlField& service, const yaml::YamlValue& mount, const ConfigFiles& found,
               const std::vector<std::string>& targets) {
    const std::string path = bound_path_of(mount), folder = without_end_slash(mount.get("target")->text);
    replaced_.insert(mount.where);
    for (const yaml::YamlField& entry : mount.entries) replaced_.insert(entry.value.where);
    conversion_.rewritten(mount, fmt::format("services.{}.volumes", service.key),
                          fmt::format("{} becomes {}, because as_configs names it", path, objects_of(found, folder)));
    if (found.is_folder) add_to_list(service.value, "volumes", mount_at("tmpfs", folder, mount));
    for (const ConfigFile& file : found.files) {
      const std::string target = folder + docker::escape_dollars(file.below);
      const auto hides_it = [&](const std::string& other) {
        return other.size() > folder.size() && catalogue::lies_under(target, other);
      };
      if (std::ranges::any_of(targets, hides_it)) continue;
      const char* section = becomes_secret(file, folder) ? "secrets" : "configs";
      if (file.is_empty)
        add_to_list(service.value, "volumes", empty_file_at(target, mount));
      else
        add_to_list(service.value, section, grant_of(section, path, file, target, mount));
    }
  }

  Conversion& conversion_;
  std::vector<model::ComposeChange> earlier_notes_;
  std::set<text::SourceRange> replaced_;
  std::map<std::string, const model::ComposeFile*> listed_;  // These maps and `mounted_` have paths as their keys.
  std::map<std::string, ConfigFiles> files_;
  std::set<std::string> mounted_, taken_keys_;
  std::map<std::pair<std::string_view, std::string>, std::string> keys_;             // by section and path
  std::map<std::pair<std::string_view, std::string>, yaml::YamlValue> definitions_;  // by section and key
};

}  // namespace

void mount_as_configs(Conversion& conversion, yaml::YamlValue& root, std::span<const model::ComposeFile> paths) {
  if (paths.empty()) return;
  ConfigMaker maker(conversion, root, paths);
  for (yaml::YamlField& service : yaml::mapping_in(root, "services").entries) maker.convert(service);
  maker.finish(root);
}

}  // namespace planner::compose
