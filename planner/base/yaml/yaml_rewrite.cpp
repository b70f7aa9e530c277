// Walks through the text once, beside the old tree and the wanted one. An anchor comes before its aliases, so at each
// alias and merge the walk knows what the anchor means after the edits, and writes out what differs from that. The same
// step thus changes a value that is an alias, and keeps one whose anchor has changed.
#include "planner/base/yaml/yaml_rewrite.hpp"

#include <algorithm>
#include <optional>
#include <unordered_map>
#include <unordered_set>

#include "planner/base/yaml/slot_edits.hpp"
#include "planner/base/yaml/yaml_compare.hpp"
#include "planner/base/yaml/yaml_edit.hpp"

namespace planner::yaml {
namespace {

using KeySet = std::unordered_set<std::string_view>;
using Inherited = std::unordered_map<std::string_view, const YamlValue*>;

bool can_be_merged(const YamlValue& value) {
  return value.is_mapping() || (value.is_sequence() && std::ranges::all_of(value.items, &YamlValue::is_mapping));
}

/// Earlier merges win.
void inherit(const YamlValue& merged, Inherited& inherited) {
  for (const YamlField& entry : merged.entries) inherited.emplace(entry.key, &entry.value);
  for (const YamlValue& item : merged.items) inherit(item, inherited);
}

/// Returns the wanted entries that the mapping neither has itself nor inherits with the right value.
std::vector<const YamlField*> missing_entries(const YamlValue& wanted, const KeySet& own, const Inherited& inherited) {
  std::vector<const YamlField*> missing;
  for (const YamlField& entry : wanted.entries) {
    if (own.contains(entry.key)) continue;
    const auto found = inherited.find(entry.key);
    if (found == inherited.end() || !means_the_same(*found->second, entry.value)) missing.push_back(&entry);
  }
  return missing;
}

class Rewriter {
 public:
  Rewriter(std::string_view yaml, const ChangedPaths& changed) : source_(yaml), edits_(source_), changed_(changed) {
    resolve_merged_in_place();
  }

  Rewritten run(const YamlValue& before, YamlValue& wanted) {
    visit(source_.root(), before, wanted);
    return {edits_.result(), edits_.kept_comments()};
  }

 private:
  /// Holds the entries that a mapping inherits through its merge keys.
  struct Merges {
    Inherited inherited;
    bool broken = false;  // A merged anchor is gone, or is no longer a mapping.
  };

  void resolve_merged_in_place();
  void visit(const Slot& slot, const YamlValue& before, YamlValue& wanted);
  void visit_alias(const Slot& slot, const YamlValue& before, YamlValue& wanted);
  void visit_mapping(const Slot& map, const YamlValue& before, YamlValue& wanted);
  void visit_list(const Slot& list, const YamlValue& before, YamlValue& wanted);
  void visit_merge(const Slot& slot, Merges& merges);
  void remove_merge(Member& merge);
  bool hide_unwanted(const Inherited& inherited, const YamlValue& before, YamlValue& wanted);
  bool is_changed(std::string_view key) const;
  std::string_view comment_for(std::string_view key);

  YamlSource source_;
  SlotEdits edits_;
  const ChangedPaths& changed_;
  std::vector<std::string_view> path_;
  /// Maps the node of each anchor visited so far to its value after the edits.
  std::unordered_map<std::size_t, YamlValue> anchors_;
  std::unordered_map<std::size_t, YamlValue> in_place_;  // These mappings are written right after a <<.
};

/// Parses the mappings that are written right after a <<, because the tree has no value for them.
void Rewriter::resolve_merged_in_place() {
  const std::vector<YamlNode>& nodes = source_.nodes();
  std::vector<std::size_t> merged;
  for (const YamlNode& map : nodes)
    for (std::size_t i = 0; map.is_mapping() && i < map.children.size(); i += 2) {
      const std::size_t key = map.children[i], value = map.children[i + 1];
      if (!nodes[key].is_merge_key() || value < key) continue;
      if (nodes[value].is_mapping()) merged.push_back(value);
      for (const std::size_t item : nodes[value].children)
        if (nodes[value].is_sequence() && item > value) merged.push_back(item);
    }
  if (merged.empty()) return;
  std::vector<YamlValue> values = values_of(source_.text(), nodes, merged);
  for (std::size_t i = 0; i < values.size(); ++i) in_place_.emplace(merged[i], std::move(values[i]));
}

void Rewriter::visit(const Slot& slot, const YamlValue& before, YamlValue& wanted) {
  if (slot.is_alias) return visit_alias(slot, before, wanted);
  const bool fills_brackets = !has_content(before) && !slot.in_brackets && slot.role != Slot::Role::root;
  if (before.is_mapping() && wanted.is_mapping() && !fills_brackets)
    visit_mapping(slot, before, wanted);
  else if (before.is_sequence() && wanted.is_sequence() && !fills_brackets)
    visit_list(slot, before, wanted);
  else if (!means_the_same(before, wanted))
    edits_.replace(slot, wanted);
  else if (before.is_mapping())  // An empty mapping may merge an anchor that was empty.
    visit_mapping(slot, before, wanted);
  if (source_.has_aliases(slot.node)) anchors_[slot.node] = wanted;
}

/// Hides the mappings that an anchor has gained behind empty ones. Returns false if a merge brings any other key that
/// is not wanted, for YAML cannot take that away.
bool Rewriter::hide_unwanted(const Inherited& inherited, const YamlValue& before, YamlValue& wanted) {
  if (inherited.empty()) return true;
  const FieldIndex old_keys(before), wanted_keys(wanted);
  std::vector<std::string_view> hidden;
  for (const auto& [key, value] : inherited) {
    if (wanted_keys.position(key)) continue;
    if (!value->is_mapping() || old_keys.position(key) || is_changed(key)) return false;
    hidden.push_back(key);
  }
  std::ranges::sort(hidden);
  for (const std::string_view key : hidden) wanted.entries.push_back({std::string(key), kNotWritten, new_mapping()});
  return true;
}

void Rewriter::visit_alias(const Slot& slot, const YamlValue& before, YamlValue& wanted) {
  const auto anchor = anchors_.find(slot.node);
  if (anchor == anchors_.end()) {  // The anchor was removed, so its first alias defines it now.
    edits_.replace(slot, wanted, source_.part(slot.content + 1, slot.end));
    anchors_[slot.node] = wanted;
    return;
  }
  const YamlValue& meaning = anchor->second;
  if (means_the_same(meaning, wanted)) return;
  if (slot.role == Slot::Role::entry && meaning.is_mapping() && wanted.is_mapping() && has_content(wanted)) {
    Inherited inherited;
    inherit(meaning, inherited);
    if (hide_unwanted(inherited, before, wanted)) {
      const std::vector<const YamlField*> missing = missing_entries(wanted, {}, inherited);
      if (!missing.empty()) edits_.extend_alias(slot, missing);
      return;
    }
  }
  edits_.replace(slot, wanted);
}

void Rewriter::visit_merge(const Slot& slot, Merges& merges) {
  if (!slot.is_alias && source_.nodes()[slot.node].is_sequence()) {
    for (const Slot& item : source_.slots_in(slot)) visit_merge(item, merges);
    return;
  }
  auto& known = slot.is_alias ? anchors_ : in_place_;
  const auto merged = known.find(slot.node);
  if (merged == known.end() || !can_be_merged(merged->second)) {
    merges.broken = true;
    return;
  }
  if (!slot.is_alias) visit(slot, YamlValue(merged->second), merged->second);
  inherit(merged->second, merges.inherited);
}

/// Removes a merge key, and forgets the anchors that are defined inside it.
void Rewriter::remove_merge(Member& merge) {
  merge.removed = true;
  if (merge.slot.is_alias) return;
  const std::vector<YamlNode>& nodes = source_.nodes();
  for (std::size_t node = merge.slot.node; node < nodes.size() && nodes[node].at < merge.slot.end; ++node)
    anchors_.erase(node);
}

/// Returns whether a change names this key of the current mapping, or a key around it.
bool Rewriter::is_changed(std::string_view key) const {
  std::vector<std::string_view> path = path_;
  for (path.push_back(key); !path.empty(); path.pop_back())
    if (changed_.contains(path)) return true;
  return false;
}

std::string_view Rewriter::comment_for(std::string_view key) {
  path_.push_back(key);
  const auto found = changed_.find(path_);
  path_.pop_back();
  return found == changed_.end() ? "" : found->second;
}

void Rewriter::visit_mapping(const Slot& map, const YamlValue& before, YamlValue& wanted) {
  const FieldIndex old_keys(before), wanted_keys(wanted);
  std::vector<Member> entries;
  KeySet own;
  Merges merges;
  for (const Slot& slot : source_.slots_in(map)) {
    const YamlNode& key = source_.key_of(map, entries.size());
    entries.push_back({slot});
    if (!key.is_scalar()) continue;  // The tree has only scalar keys.
    const std::optional<std::size_t> position = wanted_keys.position(key.text);
    if (key.is_merge_key()) {
      visit_merge(slot, merges);
    } else if (!position) {
      entries.back() = {slot, true, true, comment_for(key.text)};
    } else if (own.insert(key.text).second) {
      path_.push_back(key.text);
      visit(slot, *old_keys.get(key.text), wanted.entries[*position].value);
      path_.pop_back();
    }
  }
  if (merges.broken || !hide_unwanted(merges.inherited, before, wanted)) {
    merges.inherited.clear();
    for (std::size_t i = 0; i < entries.size(); ++i)
      if (source_.key_of(map, i).is_merge_key()) remove_merge(entries[i]);
  }
  edits_.change_entries(map, entries, missing_entries(wanted, own, merges.inherited));
}

void Rewriter::visit_list(const Slot& list, const YamlValue& before, YamlValue& wanted) {
  const text::ItemPairs pairs = paired_items(before, wanted);
  std::vector<Member> items;
  path_.emplace_back("-");
  for (const Slot& slot : source_.slots_in(list)) {
    const std::optional<std::size_t> successor = pairs.successor[items.size()];
    if (successor) visit(slot, before.items[items.size()], wanted.items[*successor]);
    items.push_back({slot, !successor});
  }
  path_.pop_back();
  std::vector<std::vector<const YamlValue*>> added(pairs.added.size());
  for (std::size_t i = 0; i < added.size(); ++i)
    for (const std::size_t item : pairs.added[i]) added[i].push_back(&wanted.items[item]);
  edits_.change_items(list, items, added);
}

}  // namespace

Rewritten rewrite_yaml(std::string_view yaml, const YamlValue& before, YamlValue& wanted, const ChangedPaths& changed) {
  return Rewriter(yaml, changed).run(before, wanted);
}

}  // namespace planner::yaml
