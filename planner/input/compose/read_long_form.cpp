// Reads one file, gives its variables their values, and converts it to the long form that deploy reads.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <utility>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/base/yaml/yaml_tree.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

std::size_t width_of(const yaml::YamlValue& value) { return std::max(value.items.size(), value.entries.size()); }

const yaml::YamlValue* widest(const yaml::YamlValue& value) {
  if (width_of(value) > text::kMostEntries) return &value;
  for (const yaml::YamlValue& item : value.items)
    if (const yaml::YamlValue* found = widest(item)) return found;
  for (const yaml::YamlField& entry : value.entries)
    if (const yaml::YamlValue* found = widest(entry.value)) return found;
  return nullptr;
}

/// Compose ignores the version, and so does the conversion.
void drop_version(Conversion& conversion, yaml::YamlValue& root) {
  const std::optional<yaml::YamlValue> version = yaml::take(root, "version");
  if (!version || version->is_null()) return;
  if (!docker::parse_format_version(version->text))
    conversion.left_out(
        *version, "version",
        fmt::format("docker stack deploy reads only 3.0 to 3.{}, not \"{}\"; the stack gets the version "
                    "that it needs",
                    docker::kNewestFormat, version->text));
}

constexpr std::array<std::string_view, 6> kSections{"services", "networks", "volumes", "secrets", "configs", "include"};

/// `docker stack deploy` also accepts a file that adds nothing to the others.
bool may_be_compose_file(const Conversion& conversion, const yaml::YamlValue& root) {
  const auto adds_nothing = [](const yaml::YamlField& top) {
    return top.key == "version" || top.key.starts_with("x-");
  };
  return std::ranges::any_of(kSections, [&](std::string_view key) { return root.find(key) != nullptr; }) ||
         (conversion.as_written && std::ranges::all_of(root.entries, adds_nothing));
}

/// Returns nullopt after reporting an error.
std::optional<yaml::YamlValue> read_file(Conversion& conversion, const model::ComposeFile& file, int index,
                                         std::string_view spec) {
  const std::string& shown = conversion.source.files[static_cast<std::size_t>(index)];
  const model::FileReading reading = conversion.read(shown);
  conversion.texts.push_back(reading.text.value_or(""));
  if (!reading.text || !reading.why.empty()) {
    conversion.errors.push_back(
        {.rule = reading.text ? "invalid-syntax" : "missing-file",
         .message = fmt::format("{}: {} cannot be read: {}", conversion.key_of_files, shown, reading.why),
         .file = std::string(spec),
         .where = file.where,
         .help = !reading.fix.empty() ? reading.fix
                 : reading.absent     ? "paths are relative to the spec"
                                      : "name a file of at most 4 MiB that can be read",
         .has_lines = reading.text.has_value()});
    return std::nullopt;
  }
  yaml::YamlReading yaml = yaml::read_yaml(*reading.text, shown);
  // The whole text counts against the size limit, because of its comments.
  if (yaml.root && !conversion.has_room(file.where, reading.text->size())) return std::nullopt;
  // An untrusted spec may name any file, so no message repeats a key of a file that is not a compose file.
  if (yaml.root && yaml.root->is_mapping() && !may_be_compose_file(conversion, *yaml.root)) {
    conversion.errors.push_back(
        {.rule = "invalid-compose",
         .message = fmt::format("{} is not a compose file: it has no {}", shown, fmt::join(kSections, ", ")),
         .file = shown,
         .help = "name a file that has the key services, or correct the spelling of that key"});
    return std::nullopt;
  }
  for (text::Finding& finding : yaml.findings) conversion.errors.push_back(std::move(finding));
  for (text::Finding& finding : yaml.refused) {
    finding.rule = "invalid-compose";
    finding.file = shown;
    conversion.errors.push_back(std::move(finding));
  }
  if (yaml.more)
    conversion.errors.push_back({.rule = "invalid-compose",
                                 .message = "another document starts after this line: docker stack deploy reads only "
                                            "the first one of a file",
                                 .file = shown,
                                 .where = *yaml.more,
                                 .help = "move it to a separate file, and name both files"});
  if (!yaml.root || !yaml.refused.empty()) return std::nullopt;
  conversion.source.allowances[static_cast<std::size_t>(index)] = std::move(yaml.allowances);
  yaml::mark_file(*yaml.root, index);
  return std::move(yaml.root);
}

/// A section may have as many entries as a stack may have services.
bool is_within_limits(Conversion& conversion, const yaml::YamlValue& root) {
  const auto refuse = [&](const yaml::YamlValue& wide, std::string_view path, std::size_t most) {
    conversion.too_large(wide, path,
                         fmt::format("{} entries in one place, but at most {} are read", width_of(wide), most),
                         "split it, or remove what the stack does not need");
    return false;
  };
  if (width_of(root) > text::kMostEntries) return refuse(root, conversion.key_of_files, text::kMostEntries);
  for (const yaml::YamlField& section : root.entries) {
    const bool names_objects = std::ranges::count(kSections, section.key) > 0 && section.value.is_mapping();
    const std::size_t most = names_objects ? text::kMostServices : text::kMostEntries;
    if (width_of(section.value) > most) return refuse(section.value, section.key, most);
    for (const yaml::YamlField& entry : section.value.entries)
      if (const yaml::YamlValue* wide = widest(entry.value))
        return refuse(*wide, section.key + "." + entry.key, text::kMostEntries);
    for (const yaml::YamlValue& item : section.value.items)
      if (const yaml::YamlValue* wide = widest(item)) return refuse(*wide, section.key, text::kMostEntries);
  }
  return true;
}

bool is_usable(Conversion& conversion, const yaml::YamlValue& root, const std::string& shown) {
  if (root.is_mapping()) return is_within_limits(conversion, root);
  conversion.error(root, conversion.key_of_files, fmt::format("{} is not a mapping with services", shown),
                   "a compose file starts with services: and lists each service below it");
  return false;
}

/// `docker stack deploy` reads a scalar with a tag such as !reset as a string, and ignores the tag of a list or
/// mapping.
void drop_tags(yaml::YamlValue& value) {
  if (!value.tag.empty() && value.is_scalar()) value.is_text = true;
  value.tag.clear();
  for (yaml::YamlValue& item : value.items) drop_tags(item);
  for (yaml::YamlField& entry : value.entries) drop_tags(entry.value);
}

/// Returns false if the result is too large.
bool to_long_form(Conversion& conversion, yaml::YamlValue& root) {
  drop_version(conversion, root);
  drop_extensions(conversion, root);
  if (!conversion.has_room(root.where, yaml::size_of(root))) return false;
  if (conversion.as_written) drop_tags(root);
  interpolate(conversion, root);
  lengthen(conversion, root);
  if (conversion.is_full()) return false;
  settle_types(conversion, root);
  return true;
}

}  // namespace

std::optional<yaml::YamlValue> read_long_form(Conversion& conversion, const model::Cluster& cluster, std::size_t file) {
  if (conversion.is_full()) return std::nullopt;
  std::optional<yaml::YamlValue> root =
      read_file(conversion, cluster.compose[file], static_cast<int>(file + 1), conversion.source.files.front());
  if (!root || !is_usable(conversion, *root, conversion.source.files[file + 1])) return std::nullopt;
  return to_long_form(conversion, *root) ? std::move(root) : std::nullopt;
}

bool convert_to_long_form(Conversion& conversion, yaml::YamlValue& root) {
  return is_within_limits(conversion, root) && to_long_form(conversion, root);
}

}  // namespace planner::compose
