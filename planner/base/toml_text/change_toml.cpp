// Makes the changes both in the table and in the text, and compares what the new text means with that table.
#include "planner/base/toml_text/change_toml.hpp"

#include <algorithm>
#include <charconv>
#include <functional>
#include <map>
#include <set>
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

/// Reverses item_key(). Returns -1 for any other key.
std::ptrdiff_t item_index(std::string_view key) {
  std::ptrdiff_t index = -1;
  if (key.starts_with('#')) std::from_chars(key.data() + 1, key.data() + key.size(), index);
  return index;
}

/// Returns the table or list that has the last key of the path, or null if there is none.
toml::node* node_around(toml::table& root, std::span<const std::string> path, bool create) {
  toml::node* node = &root;
  for (const std::string& key : path.first(path.size() - 1)) {
    if (toml::table* table = node->as_table()) {
      if (create) table->emplace<toml::table>(key);
      node = table->get(key);
    } else {
      node = node->is_array() ? node->as_array()->get(static_cast<std::size_t>(item_index(key))) : nullptr;
    }
    if (node == nullptr) break;
  }
  return node;
}

enum class Effect { none, changed, impossible };

Effect change_item(toml::array& list, const KeyChange& change) {
  const std::ptrdiff_t index = item_index(change.path.back());
  const bool exists = index >= 0 && index < std::ssize(list);
  if (change.kind == ChangeKind::remove) {
    if (exists) list.erase(list.cbegin() + index);
    return exists ? Effect::changed : Effect::none;
  }
  std::optional<toml::array> values = parsed_values(change.values);
  if (!exists || change.kind != ChangeKind::set || !values || values->empty()) return Effect::impossible;
  auto next = list.erase(list.cbegin() + index);
  for (toml::node& value : *values) next = list.insert(next, std::move(value)) + 1;
  return Effect::changed;
}

Effect change_table(toml::table& root, const KeyChange& change) {
  const std::string& key = change.path.back();
  toml::node* around = node_around(root, change.path, change.kind != ChangeKind::remove);
  if (around != nullptr && around->is_array()) return change_item(*around->as_array(), change);
  toml::table* table = around == nullptr ? nullptr : around->as_table();
  if (change.kind == ChangeKind::remove) return table && table->erase(key) > 0 ? Effect::changed : Effect::none;

  std::optional<toml::array> values = parsed_values(change.values);
  if (table == nullptr || !values || (change.kind == ChangeKind::set && values->size() != 1)) return Effect::impossible;
  toml::table before, after;  // The values are wrapped because toml++ compares tables, but not nodes.
  const toml::node* old = table->get(key);
  if (old != nullptr) before.insert(key, *old);
  if (change.kind == ChangeKind::append && old != nullptr) {
    if (!old->is_array() && !old->is_string() && !old->is_table()) return Effect::impossible;
    if (values->empty()) return Effect::none;
    toml::array all = old->is_array() ? *old->as_array() : toml::array();
    if (!old->is_array()) all.push_back(*old);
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
    toml::node* node = node_around(root, path, false);
    toml::table* around = node == nullptr ? nullptr : node->as_table();
    const toml::table* table = around == nullptr ? nullptr : around->get_as<toml::table>(path.back());
    if (table != nullptr && table->empty()) around->erase(path.back());
  }
}

/// Makes the changes in the table, and erases those without an effect. Returns false if one is impossible. Long paths
/// and late items come first, so that no change moves an item that another one has yet to find.
bool change_all(toml::table& root, std::vector<KeyChange>& changes) {
  std::multimap<std::pair<std::size_t, std::ptrdiff_t>, const KeyChange*, std::greater<>> ordered;
  for (const KeyChange& change : changes) {
    if (change.path.empty()) return false;
    ordered.emplace(std::pair(change.path.size(), item_index(change.path.back())), &change);
  }
  std::set<Path> unchanged;
  for (const auto& [order, change] : ordered) {
    const Effect effect = change_table(root, *change);
    if (effect == Effect::impossible) return false;
    if (effect == Effect::none) unchanged.insert(change->path);
  }
  std::erase_if(changes, [&](const KeyChange& change) { return unchanged.contains(change.path); });
  return true;
}

}  // namespace

std::optional<std::string> with_changes(std::string_view toml, std::span<const KeyChange> changes) {
  TomlReading wanted = read_toml(toml, "");
  std::vector<KeyChange> effective = joined_changes(changes);
  if (!wanted.complete || !change_all(wanted.table, effective)) return {};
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
