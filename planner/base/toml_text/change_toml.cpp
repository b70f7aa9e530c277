// Makes the changes both in the table and in the text, and compares what the new text means with that table.
#include "planner/base/toml_text/change_toml.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "planner/base/text/framed_text.hpp"
#include "planner/base/toml_text/key_edits.hpp"
#include "planner/base/toml_text/read_toml.hpp"

namespace planner::toml_text {
namespace {

using ChangeKind = KeyChange::Kind;

/// Merges the changes so that each path has only one.
std::vector<KeyChange> joined_changes(std::span<const KeyChange> changes) {
  std::vector<KeyChange> joined;
  std::map<Path, std::size_t> positions;
  for (const KeyChange& change : changes) {
    const auto [position, is_new] = positions.emplace(change.path, joined.size());
    if (is_new) {
      joined.push_back(change);
      continue;
    }
    KeyChange& earlier = joined[position->second];
    if (change.kind != ChangeKind::append) {
      earlier = change;
      continue;
    }
    if (earlier.kind == ChangeKind::remove) earlier.values.clear();
    if (earlier.kind != ChangeKind::append) earlier.kind = ChangeKind::set_list;
    earlier.values.insert(earlier.values.end(), change.values.begin(), change.values.end());
  }
  return joined;
}

std::optional<toml::array> parsed_values(const std::vector<std::string>& values) {
  toml::array parsed;
  for (const std::string& value : values) {
    TomlReading reading = read_toml("value = " + value, "");
    if (!reading.complete || reading.table.size() != 1) return {};
    parsed.push_back(std::move(*reading.table.get("value")));
  }
  return parsed;
}

/// Returns the table that has the last key of the path, or null if there is none.
toml::table* table_around(toml::table& root, std::span<const std::string> path, bool create) {
  toml::table* table = &root;
  for (const std::string& key : path.first(path.size() - 1)) {
    if (create) table->emplace<toml::table>(key);
    table = table->get_as<toml::table>(key);
    if (table == nullptr) break;
  }
  return table;
}

enum class Effect { none, changed, impossible };

Effect change_table(toml::table& root, const KeyChange& change) {
  if (change.path.empty()) return Effect::impossible;
  const std::string& key = change.path.back();
  toml::table* table = table_around(root, change.path, change.kind != ChangeKind::remove);
  if (change.kind == ChangeKind::remove) return table && table->erase(key) > 0 ? Effect::changed : Effect::none;

  std::optional<toml::array> values = parsed_values(change.values);
  if (table == nullptr || !values || (change.kind == ChangeKind::set && values->size() != 1)) return Effect::impossible;
  toml::table before, after;  // The values are wrapped because toml++ compares tables, but not nodes.
  const toml::node* old = table->get(key);
  if (old != nullptr) before.insert(key, *old);
  if (change.kind == ChangeKind::append && old != nullptr) {
    if (!old->is_array() && !old->is_string()) return Effect::impossible;
    if (values->empty()) return Effect::none;
    toml::array all = old->is_array() ? *old->as_array() : toml::array{*old->as_string()};
    for (toml::node& value : *values) all.push_back(std::move(value));
    values = std::move(all);
  }
  after.insert(key, change.kind == ChangeKind::set ? values->front() : *values);
  if (before == after) return Effect::none;
  table->insert_or_assign(key, std::move(*after.get(key)));
  return Effect::changed;
}

/// Removes the empty tables along the path. A table that is only implied by a dotted key or by a deeper header
/// disappears with its last key.
void prune_above(toml::table& root, std::span<const std::string> path) {
  for (path = path.first(path.size() - 1); !path.empty(); path = path.first(path.size() - 1)) {
    toml::table* around = table_around(root, path, false);
    const toml::table* table = around == nullptr ? nullptr : around->get_as<toml::table>(path.back());
    if (table != nullptr && table->empty()) around->erase(path.back());
  }
}

}  // namespace

std::optional<std::string> with_changes(std::string_view toml, std::span<const KeyChange> changes) {
  TomlReading wanted = read_toml(toml, "");
  if (!wanted.complete) return {};
  std::vector<KeyChange> effective;
  for (KeyChange& change : joined_changes(changes)) {
    const Effect effect = change_table(wanted.table, change);
    if (effect == Effect::impossible) return {};
    if (effect == Effect::changed) effective.push_back(std::move(change));
  }
  if (effective.empty()) return std::string(toml);

  std::string result = text::unframed(edit_keys(text::framed(toml), effective), toml);
  TomlReading after = read_toml(result, "");
  for (const KeyChange& change : effective) {
    if (change.kind != ChangeKind::remove) continue;
    prune_above(wanted.table, change.path);
    prune_above(after.table, change.path);
  }
  if (!after.complete || after.table != wanted.table) return {};
  return result;
}

}  // namespace planner::toml_text
