// Changes of keys are made in the tree, and yaml_rewrite brings the text in line with it. Changes in place need no
// tree. Both results are read again. That of a change of members is not, because its caller supplies the text.
#include "planner/base/yaml/change_yaml.hpp"

#include <algorithm>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "planner/base/text/framed_text.hpp"
#include "planner/base/yaml/print_yaml.hpp"
#include "planner/base/yaml/slot_edits.hpp"
#include "planner/base/yaml/yaml_compare.hpp"
#include "planner/base/yaml/yaml_rewrite.hpp"
#include "planner/base/yaml/yaml_source.hpp"
#include "planner/base/yaml/yaml_tree.hpp"

namespace planner::yaml {
namespace {

using KeyChanges = std::vector<const KeyChange*>;

/// The framed text has one more line at its top.
text::SourceRange in_frame(text::SourceRange where) {
  ++where.line;
  return where;
}

/// Gives the parts that stay the positions which they have in `old`, so that a copy of them is made as written.
void take_positions(YamlValue& value, const YamlValue& old) {
  static const YamlValue none;
  if (value.is_scalar() && means_the_same(value, old)) {
    value = old;
    return;
  }
  value.where = kNotWritten;
  const FieldIndex old_keys(old);
  for (YamlField& entry : value.entries) {
    const std::optional<std::size_t> position = old_keys.position(entry.key);
    entry.where = position ? old.entries[*position].where : kNotWritten;
    take_positions(entry.value, position ? old.entries[*position].value : none);
  }
  if (value.items.empty()) return;
  const text::ItemPairs pairs = paired_items(old, value);
  for (std::size_t i = 0; i < old.items.size(); ++i)
    if (pairs.successor[i]) take_positions(value.items[*pairs.successor[i]], old.items[i]);
  for (const std::vector<std::size_t>& added : pairs.added)
    for (const std::size_t item : added) take_positions(value.items[item], none);
}

/// Groups the changes by their key at this depth, in the order in which the keys first appear.
std::vector<KeyChanges> grouped_by_key(const KeyChanges& changes, std::size_t depth) {
  std::vector<KeyChanges> groups;
  std::unordered_map<std::string_view, std::size_t> positions;
  for (const KeyChange* change : changes) {
    const auto [position, is_new] = positions.emplace(change->path[depth], groups.size());
    if (is_new) groups.emplace_back();
    groups[position->second].push_back(change);
  }
  return groups;
}

bool sets_a_value(const KeyChanges& changes) {
  return std::ranges::any_of(changes, [](const KeyChange* change) { return change->value.has_value(); });
}

/// The paths agree before `depth`, and lead to `value`. Returns false if one leads through a scalar or a list, or is a
/// prefix of another.
bool change_tree(YamlValue& value, const KeyChanges& changes, std::size_t depth) {
  const auto ends_here = [&](const KeyChange* change) { return change->path.size() == depth; };
  if (std::ranges::any_of(changes, ends_here)) {
    if (depth == 0 || !std::ranges::all_of(changes, ends_here) || !changes.back()->value) return false;
    YamlValue replacement = *changes.back()->value;
    take_positions(replacement, value);
    if (changes.back()->is_moved) replacement.where = in_frame(changes.back()->value->where);
    value = std::move(replacement);
    return true;
  }
  if (!value.is_mapping() && !sets_a_value(changes)) return true;
  if (!value.is_mapping() && !value.is_null()) return false;
  value.kind = YamlValue::Kind::mapping;

  const FieldIndex keys(value);
  std::vector<YamlField> added;
  std::unordered_set<std::string_view> removed;
  for (const KeyChanges& group : grouped_by_key(changes, depth)) {
    const std::string& key = group.back()->path[depth];
    const std::optional<std::size_t> position = keys.position(key);
    if (group.back()->path.size() == depth + 1 && !group.back()->value) {
      removed.insert(key);
    } else if (position || sets_a_value(group)) {
      if (!position) added.push_back({key, kNotWritten, {}});
      if (!change_tree(position ? value.entries[*position].value : added.back().value, group, depth + 1)) return false;
    }
  }
  std::erase_if(value.entries, [&](const YamlField& entry) { return removed.contains(entry.key); });
  for (YamlField& entry : added) value.entries.push_back(std::move(entry));
  return true;
}

bool has_new_refusals(const YamlReading& before, const YamlReading& after) {
  std::unordered_set<std::string_view> known;
  for (const text::Finding& finding : before.refused) known.insert(finding.message);
  return after.refused.size() > before.refused.size() ||
         std::ranges::any_of(after.refused, [&](const text::Finding& each) { return !known.contains(each.message); });
}

bool has_its_comments(const Rewritten& rewritten) {
  if (rewritten.kept_comments.empty()) return true;
  const YamlSource source(rewritten.yaml);
  std::unordered_map<std::string_view, int> counts;
  for (const text::Comment& comment : source.comments_in(0, rewritten.yaml.size())) ++counts[comment.text];
  for (const std::string_view comment : rewritten.kept_comments)
    if (--counts[comment] < 0) return false;
  return true;
}

/// Removes the entries whose keys begin at these offsets, at any depth.
void remove_entries(const YamlSource& source, const Slot& collection, const std::unordered_set<std::size_t>& keys,
                    SlotEdits& edits) {
  std::vector<Member> members;
  for (const Slot& slot : source.slots_in(collection)) {
    members.push_back({slot, slot.role == Slot::Role::entry && keys.contains(slot.begin)});
    if (!members.back().removed && !slot.is_alias) remove_entries(source, slot, keys, edits);
  }
  edits.change_entries(collection, members, {});
}

/// Returns the index of the entry that the mapping itself has for the key, or the number of its entries.
std::size_t index_of_key(const YamlSource& source, const Slot& map, std::string_view key) {
  const std::size_t size = source.nodes()[map.node].children.size() / 2;
  for (std::size_t i = 0; i < size; ++i)
    if (const YamlNode& each = source.key_of(map, i); each.text == key && !each.is_merge_key()) return i;
  return size;
}

/// Turns the change into one that adds the last key of its path, with the new members as its value.
void move_to_parent(MemberChange& change, const YamlStyle& style) {
  std::string entry = yaml_quote(change.path.back()) + ':';
  for (const std::string& member : change.written)
    entry += style.indented(change.key ? member : item_text(member), style.step());
  if (!change.written.empty()) change.written = {std::move(entry)};
  change.key = std::move(change.path.back());
  change.path.pop_back();
}

}  // namespace

std::optional<std::string> with_changes(std::string_view yaml, std::span<const KeyChange> changes) {
  const std::string framed = text::framed(yaml);
  const YamlReading before = read_yaml(framed, "");
  if (!before.root) return {};

  KeyChanges all;
  ChangedPaths changed;
  for (const KeyChange& change : changes) {
    all.push_back(&change);
    changed[{change.path.begin(), change.path.end()}] = change.comment;
  }
  YamlValue wanted = *before.root;
  if (!change_tree(wanted, all, 0)) return {};
  if (means_the_same(*before.root, wanted)) return std::string(yaml);

  const Rewritten rewritten = rewrite_yaml(framed, *before.root, wanted, changed);
  std::string result = text::unframed(rewritten.yaml, yaml);
  const YamlReading after = read_yaml(result, "");
  if (!after.root || !means_the_same(*after.root, wanted)) return {};
  if (has_new_refusals(before, after) || !has_its_comments(rewritten)) return {};
  return result;
}

std::optional<std::string> with_changes_in_place(std::string_view yaml, std::span<const PlaceChange> changes) {
  const std::string framed = text::framed(yaml);
  const YamlReading before = read_yaml(framed, "");
  if (!before.root) return {};

  const YamlSource source(framed);
  SlotEdits edits(source);
  std::unordered_set<std::size_t> removed_keys;
  for (const auto& [where, written] : changes) {
    const std::size_t at = source.offset_of(in_frame(where));
    const YamlNode* node = source.node_at(in_frame(where));
    if (!written && !source.comments_in(at, at + 1).empty())
      edits.remove_comment(at);
    else if (node == nullptr || !node->is_scalar())
      return {};
    else if (written)
      edits.rewrite(*node, *written);
    else
      removed_keys.insert(at);
  }
  remove_entries(source, source.root(), removed_keys, edits);
  if (edits.overlap()) return {};

  const Rewritten rewritten{edits.result(), edits.kept_comments()};
  std::string result = text::unframed(rewritten.yaml, yaml);
  const YamlReading after = read_yaml(result, "");
  if (!after.root || has_new_refusals(before, after) || !has_its_comments(rewritten)) return {};
  return result;
}

std::optional<std::string> with_members(std::string_view yaml, MemberChange change) {
  const std::string framed = text::framed(yaml);
  const YamlSource source(framed);
  if (!source.is_valid()) return {};

  Slot slot = source.root();
  for (std::size_t depth = 0; depth < change.path.size(); ++depth) {
    const YamlNode& map = source.nodes()[slot.node];
    if (slot.is_alias || !map.is_mapping()) return {};
    const std::vector<Slot> entries = source.slots_in(slot);
    if (const std::size_t index = index_of_key(source, slot, change.path[depth]); index < entries.size()) {
      slot = entries[index];
      continue;
    }
    if (map.in_brackets) return {};
    while (change.path.size() > depth) move_to_parent(change, YamlStyle(source));
  }
  const YamlNode& node = source.nodes()[slot.node];
  if (slot.is_alias || !(change.key ? node.is_mapping() : node.is_sequence())) return {};

  const std::size_t size = source.slots_in(slot).size();
  const std::size_t first = change.key ? index_of_key(source, slot, *change.key) : std::min(change.first, size);
  SlotEdits edits(source);
  edits.splice(slot, first, std::min(change.key ? 1 : change.count, size - first), change.written);
  return text::unframed(edits.result(), yaml);
}

}  // namespace planner::yaml
