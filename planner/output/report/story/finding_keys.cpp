#include "planner/output/report/story/finding_keys.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include "planner/base/docker/masked_yaml.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/toml_text/key_paths.hpp"
#include "planner/base/yaml/yaml_tree.hpp"

namespace planner::report {
namespace {

using yaml::YamlValue;

bool is_before(const text::SourceRange& one, const text::SourceRange& other) {
  return std::pair(one.line, one.column) <= std::pair(other.line, other.column);
}

/// An item of a list by its content, since its number changes with the order: "8080:80", "published=8080,target=80".
std::string item_name(const YamlValue& item, const docker::MaskedScalars& masked) {
  if (!item.is_mapping()) return docker::shown_text(masked, item);
  std::vector<std::string> parts;
  for (const yaml::YamlField& entry : item.entries)
    if (entry.value.is_scalar()) parts.push_back(entry.key + "=" + docker::shown_text(masked, entry.value));
  std::ranges::sort(parts);
  return fmt::format("{}", fmt::join(parts, ","));
}

/// A mapping in a block begins where its first key does. Only the length tells which of them is meant.
bool is_whole(const YamlValue& value, const text::SourceRange& where) {
  return value.is_mapping() && value.where == where &&
         std::ranges::count(value.entries, where, &yaml::YamlField::where) == 0;
}

/// The keys from the top of the file to the value at `where`: "services.web.ports.8080:80". It ends at an item of a
/// list, whose name has its keys already.
std::string yaml_place(const YamlValue& root, const docker::MaskedScalars& masked, const text::SourceRange& where) {
  std::string place;
  text::SourceRange start{};  // merged entries are above their mapping, in another part of the file
  for (const YamlValue* value = &root; value != nullptr && !is_whole(*value, where);) {
    const YamlValue* next = nullptr;
    std::string name;
    text::SourceRange nearest = start;
    const auto consider = [&](const text::SourceRange& at, const YamlValue& child, auto name_of) {
      if (!is_before(nearest, at) || !is_before(at, where)) return;
      next = &child;
      nearest = at;
      name = name_of();
    };
    for (const yaml::YamlField& entry : value->entries) consider(entry.where, entry.value, [&] { return entry.key; });
    for (const YamlValue& item : value->items) consider(item.where, item, [&] { return item_name(item, masked); });
    if (next != nullptr) place += (place.empty() ? "" : ".") + name;
    start = nearest;
    value = value->is_sequence() ? nullptr : next;
  }
  return place;
}

/// The last key or value that begins on this line, up to `where`: "goals.survive". Empty for the whole spec: its
/// findings are at [cluster], or at the first character where there is no such header.
std::string toml_place(const std::vector<toml_text::KeyPath>& paths, const text::SourceRange& where) {
  const auto after = std::ranges::upper_bound(paths, where, {}, &toml_text::KeyPath::where);
  if (where == text::SourceRange() || after == paths.begin()) return {};
  const toml_text::KeyPath& key = *std::prev(after);
  return key.where.line != where.line || key.path == "cluster" ? "" : key.path;
}

struct File {
  std::optional<std::vector<toml_text::KeyPath>> toml;
  std::optional<YamlValue> yaml;
  docker::MaskedScalars masked = {};  // Baselines and reports have the keys, so no key has a password.
};

File open_file(const std::string& name, const text::Sources& sources) {
  const auto found = sources.find(name);
  if (found == sources.end()) return {};
  if (name.ends_with(".toml")) return {toml_text::key_paths(found->second), std::nullopt};
  if (name.ends_with(".json")) return {};
  File file{std::nullopt, yaml::read_yaml(found->second, name).root};
  if (file.yaml) file.masked = docker::masked_scalars(*file.yaml);
  return file;
}

std::string place_of(const text::Finding& finding, const File& file) {
  if (file.yaml)
    if (std::string place = yaml_place(*file.yaml, file.masked, finding.where); !place.empty()) return place;
  if (!finding.place.empty() || !file.toml) return finding.place;
  return toml_place(*file.toml, finding.where);
}

}  // namespace

std::vector<std::string> finding_keys(std::span<const text::Finding> findings, const text::Sources& sources) {
  std::map<std::string, File, std::less<>> files;
  std::vector<std::string> keys;
  keys.reserve(findings.size());
  for (const text::Finding& finding : findings) {
    auto file = files.find(finding.file);
    if (file == files.end()) file = files.emplace(finding.file, open_file(finding.file, sources)).first;
    keys.push_back(fmt::format("{}\t{}\t{}", finding.rule, text::visible_text(text::path_from("", finding.file)),
                               text::visible_text(place_of(finding, file->second))));
  }
  return keys;
}

}  // namespace planner::report
