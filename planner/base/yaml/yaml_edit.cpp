#include "planner/base/yaml/yaml_edit.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace planner::yaml {
namespace {

YamlValue made(YamlValue::Kind kind, std::string&& text, bool is_text, const YamlValue& at) {
  return {.kind = kind, .text = std::move(text), .is_text = is_text, .where = at.where, .tag = at.tag};
}

/// Moves the value once: entries are large, and a stack has forty for each service.
YamlField& append(YamlValue& map, std::string_view key, YamlValue&& value) {
  std::string name(key);  // it may be a view of an entry that is about to move
  YamlField& entry = map.entries.emplace_back();
  entry.key = std::move(name);
  entry.where = value.where;
  entry.value = std::move(value);
  return entry;
}

}  // namespace

YamlValue new_text(std::string text, const YamlValue& at) {
  return made(YamlValue::Kind::scalar, std::move(text), true, at);
}
YamlValue new_plain(std::string text, const YamlValue& at) {
  return made(YamlValue::Kind::scalar, std::move(text), false, at);
}
YamlValue new_mapping(const YamlValue& at) { return made(YamlValue::Kind::mapping, {}, false, at); }
YamlValue new_sequence(const YamlValue& at) { return made(YamlValue::Kind::sequence, {}, false, at); }

YamlValue new_mapping_for(std::size_t entries) {
  YamlValue map{.kind = YamlValue::Kind::mapping};
  map.entries.reserve(entries);
  return map;
}

YamlValue new_integer(std::int64_t value) { return {.kind = YamlValue::Kind::scalar, .text = std::to_string(value)}; }
YamlValue new_real(double value) { return new_plain(fmt::format("{}", value)); }
YamlValue new_flag(bool value) { return new_plain(value ? "true" : "false"); }

bool is_empty(const YamlValue& value) {
  return (value.is_mapping() && value.entries.empty()) || (value.is_sequence() && value.items.empty());
}

YamlValue& add(YamlValue& map, std::string_view key, YamlValue value, std::vector<std::string> comment) {
  YamlField& entry = append(map, key, std::move(value));
  entry.comment = std::move(comment);
  return entry.value;
}

void add_if_any(YamlValue& map, std::string_view key, YamlValue value) {
  if (!is_empty(value)) append(map, key, std::move(value));
}

void add_if_any(YamlValue& map, std::string_view key, std::string_view text) {
  if (!text.empty()) append(map, key, {.kind = YamlValue::Kind::scalar, .text = std::string(text), .is_text = true});
}

void add_if_any(YamlValue& map, std::string_view key, const std::optional<int>& value) {
  if (value) append(map, key, new_integer(*value));
}

YamlValue* value_in(YamlValue& map, std::string_view key) {
  const auto found = std::ranges::find(map.entries, key, &YamlField::key);
  return found == map.entries.end() ? nullptr : &found->value;
}

YamlValue& set(YamlValue& map, std::string_view key, YamlValue value) {
  if (map.is_null()) {
    map.kind = YamlValue::Kind::mapping;
    map.where = value.where;
  }
  if (YamlValue* old = value_in(map, key)) return *old = std::move(value);
  return add(map, key, std::move(value));
}

YamlValue& mapping_in(YamlValue& map, std::string_view key) {
  YamlValue* old = value_in(map, key);
  if (old != nullptr && old->is_mapping()) return *old;
  return set(map, key, new_mapping(map));
}

std::optional<YamlValue> take(YamlValue& map, std::string_view key) {
  const auto found = std::ranges::find(map.entries, key, &YamlField::key);
  if (found == map.entries.end()) return std::nullopt;
  YamlValue value = std::move(found->value);
  map.entries.erase(found);
  return value;
}

void mark_file(YamlValue& value, int file) {
  value.where.file = file;
  for (YamlValue& item : value.items) mark_file(item, file);
  for (YamlField& entry : value.entries) {
    entry.where.file = file;
    mark_file(entry.value, file);
  }
}

}  // namespace planner::yaml
