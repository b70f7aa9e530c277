#include "planner/edits/recipes/old_settings.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/env_file.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/size_limits.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/base/yaml/yaml_scalar.hpp"

namespace planner::recipes {
namespace {

using Kind = OldSetting::Kind;
using Keys = std::vector<std::string>;
using yaml::YamlValue;

std::string text_in(const YamlValue& entry, std::string_view key) {
  const YamlValue* value = entry.get(key);
  return value == nullptr ? "" : value->text;
}

std::string mount_target(const YamlValue& mount) {
  const std::vector<std::string> parts = docker::split_template(mount.text, ':');
  std::string target = mount.is_mapping() ? text_in(mount, "target") : parts[parts.size() > 1 ? 1 : 0];
  while (target.size() > 1 && target.ends_with('/')) target.pop_back();
  return target;
}

/// Docker gives a container 42798 for 0123456. What it makes of a date or of a very long number depends on the client,
/// so those stay without quotes, and are read as before.
YamlValue as_docker_reads(const YamlValue& value) {
  if (!value.is_scalar()) return value;
  constexpr std::size_t kDigitsThatFit = 18;
  const yaml::ScalarType type = yaml::type_of(value);
  const bool is_long = type == yaml::ScalarType::integer && value.text.size() > kDigitsThatFit;
  return is_long || type == yaml::ScalarType::timestamp ? value : yaml::new_text(docker::docker_text(value), value);
}

/// In a list, "NAME=value" is an entry, and a name alone is one without a value.
YamlValue as_mapping(const YamlValue& value) {
  if (value.is_mapping()) return value;
  YamlValue mapping = yaml::new_mapping();
  for (const YamlValue& item : value.items) {
    const std::string name = docker::split_template(item.text, '=').front();
    YamlValue entry = yaml::new_text(item.text.substr(std::min(name.size() + 1, item.text.size())), item);
    if (name.size() == item.text.size()) entry.kind = YamlValue::Kind::null;
    yaml::set(mapping, name, std::move(entry));
  }
  return mapping;
}

bool has_pairs(const YamlValue& value) {
  return value.is_mapping() || (value.is_sequence() && std::ranges::all_of(value.items, &YamlValue::is_scalar));
}

Keys below(Keys path, const std::string& key) {
  path.push_back(key);
  return path;
}

void add_key(const Keys& path, const YamlValue& value, std::vector<OldSetting>& settings) {
  if (!value.is_null() && !yaml::is_empty(value))
    settings.push_back({Kind::key, fmt::format("{}", fmt::join(path, ".")), path, value});
}

void add_pairs(Kind kind, const Keys& path, const YamlValue& pairs, std::vector<OldSetting>& settings) {
  for (const yaml::YamlField& entry : as_mapping(pairs).entries) {
    YamlValue value = as_docker_reads(entry.value);
    // A variable without a value gets that of the shell that deploys.
    if (value.is_null()) value = yaml::new_text(kind == Kind::variable ? "${" + entry.key + ":-}" : "", entry.value);
    settings.push_back({kind, entry.key, below(path, entry.key), std::move(value)});
  }
}

void add_networks(const YamlValue& networks, std::vector<OldSetting>& settings) {
  for (yaml::YamlField& network : as_mapping(networks).entries) {
    const Keys path{"networks", network.key};
    YamlValue aliases = yaml::take(network.value, "aliases").value_or(yaml::new_sequence());
    settings.push_back({Kind::network, network.key, below(path, "aliases"), std::move(aliases)});
    for (const yaml::YamlField& entry : network.value.entries) add_key(below(path, entry.key), entry.value, settings);
  }
}

void add_items(const std::string& key, const YamlValue& list, std::vector<OldSetting>& settings) {
  for (const YamlValue& item : list.items) {
    if (key == "ports")
      settings.push_back({Kind::port, item.is_mapping() ? text_in(item, "target") : item.text, {key}, item});
    else if (key == "volumes")
      settings.push_back({Kind::mount, mount_target(item), {key}, item});
    else
      settings.push_back({key == "secrets" ? Kind::secret : Kind::config, source_of(item), {key}, item});
  }
}

void add_entry(const Keys& path, const YamlValue& value, std::vector<OldSetting>& settings) {
  const std::string& key = path.back();
  const bool is_list = key == "ports" || key == "volumes" || key == "secrets" || key == "configs";
  if (key == "labels" && has_pairs(value)) return add_pairs(Kind::label, path, value, settings);
  if (path.size() > 1) return add_key(path, value, settings);
  if (key == "environment" && has_pairs(value)) return add_pairs(Kind::variable, path, value, settings);
  if (key == "networks" && has_pairs(value)) return add_networks(value, settings);
  if (is_list && value.is_sequence()) return add_items(key, value, settings);
  if (key != "deploy" || !value.is_mapping()) return add_key(path, value, settings);
  for (const yaml::YamlField& entry : value.entries) add_entry(below(path, entry.key), entry.value, settings);
}

/// A file that docker stack deploy refuses may be one for Compose, from which `plan` makes a stack.
std::optional<docker::EnvFile> lines_of_env_file(const std::string& path, const ReadEnvFile& read) {
  const std::optional<std::string> known_path = docker::default_of(path);
  const std::optional<std::string> text = known_path ? read(*known_path) : std::nullopt;
  if (!text || text->size() > text::kLargestEnvFile) return std::nullopt;
  docker::EnvFile file = docker::read_raw_env_file(*text);
  if (file.trouble) file = docker::read_env_file(*text);
  return file.trouble || file.lines.size() > text::kMostEntries ? std::nullopt : std::optional(std::move(file));
}

/// Docker completes the environment in each stack file before it merges them. So `environment` wins over the env files
/// of its own stack file and of earlier ones, and loses to those of later ones.
void add_env_file(const YamlValue& named, const ReadEnvFile& read, OldSettings& settings) {
  const std::string path = named.is_mapping() ? text_in(named, "path") : named.text;
  const std::optional<docker::EnvFile> file = lines_of_env_file(path, read);
  if (!file) return settings.unread_files.push_back(path);
  std::map<std::string, std::size_t> known;
  for (std::size_t i = 0; i < settings.all.size(); ++i)
    if (settings.all[i].kind == Kind::variable) known.emplace(settings.all[i].name, i);
  for (const docker::EnvLine& line : file->lines) {
    const YamlValue value = yaml::new_text(line.value.value_or("${" + line.name + ":-}"), named);
    OldSetting variable{Kind::variable, line.name, {"environment", line.name}, value, path};
    const auto [place, is_new] = known.emplace(line.name, settings.all.size());
    if (is_new) settings.all.emplace_back();
    OldSetting& earlier = settings.all[place->second];
    if (is_new || !earlier.env_file.empty() || earlier.value.where.file < named.where.file)
      earlier = std::move(variable);
  }
}

}  // namespace

std::string OldSetting::target() const {
  if (kind == Kind::mount) return name;
  if (kind != Kind::secret && kind != Kind::config) return "";
  const std::string written = text_in(value, "target"), file = written.empty() ? name : written;
  if (file.starts_with('/')) return file;
  return (kind == Kind::secret ? "/run/secrets/" : "/") + file;
}

std::string source_of(const YamlValue& entry) {
  return entry.is_mapping() ? text_in(entry, "source") : docker::split_template(entry.text, ':').front();
}

OldSettings settings_of(const YamlValue& service, const ReadEnvFile& read) {
  OldSettings settings;
  for (const yaml::YamlField& entry : service.entries) add_entry({entry.key}, entry.value, settings.all);
  const YamlValue* files = service.get("env_file");
  if (files == nullptr || files->is_null()) return settings;
  for (const YamlValue& named : files->is_sequence() ? files->items : std::vector{*files})
    add_env_file(named, read, settings);
  return settings;
}

}  // namespace planner::recipes
