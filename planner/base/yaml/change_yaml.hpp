#pragma once
// Edits the text of a YAML file. Comments, anchors, quotes, order, indentation and line endings are preserved.
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/yaml/yaml_value.hpp"

namespace planner::yaml {

/// A KeyChange affects only the path that it names: if it edits an anchored value, the aliases of that anchor are
/// rewritten to keep their old meaning.
struct KeyChange {
  /// The keys lead from the root to the value. Missing or null mappings along the path are created.
  std::vector<std::string> path;
  /// This value replaces the whole value of the key; nullopt removes the key.
  std::optional<YamlValue> value = {};
  /// If the key is removed, this comment line (without "# ") takes its place.
  std::string comment = {};
  /// If true, `value` is a scalar that read_yaml found elsewhere in the same text, and it keeps its quotes.
  bool is_moved = false;
};

/// Returns the edited text, or nullopt if it would lose comments or would not parse to the intended content. No path
/// may be a prefix of another. No comments are added to a JSON file. YAML cannot remove an inherited key, so if a
/// change adds a mapping such as `deploy` to the anchor `&base`, each mapping with `<<: *base` gets `deploy: {}` to
/// override it.
std::optional<std::string> with_changes(std::string_view yaml, std::span<const KeyChange> changes);

/// A PlaceChange affects what is written at one position, and so also every alias that repeats it.
struct PlaceChange {
  /// A key, a scalar or a comment begins at this position, as read_yaml gives it.
  text::SourceRange where;
  /// This YAML text replaces the key or the scalar; nullopt removes the comment, or the key with its value.
  std::optional<std::string> written = {};
};

/// Returns the edited text, or nullopt if the changes overlap, or if it would lose other comments or no longer be
/// valid.
std::optional<std::string> with_changes_in_place(std::string_view yaml, std::span<const PlaceChange> changes);

/// A MemberChange puts YAML text into a mapping or list where that is written, so it also affects every alias of it.
struct MemberChange {
  /// The keys lead from the root to the mapping or list, and through no alias. Missing keys are created.
  std::vector<std::string> path;
  /// In a mapping, the entry with this key is replaced. Without such an entry, the text goes at the end.
  std::optional<std::string> key = {};
  /// In a list, `count` items are replaced from the index `first` on. By default, the text goes at the end.
  std::size_t first = std::string::npos, count = 0;
  /// Each text is an entry with its key, or an item without its dash. It must be valid in the style, block or flow, of
  /// the mapping or list. The comments in the lines of a replaced member are replaced too.
  std::vector<std::string> written = {};
};

/// Returns the edited text, or nullopt if `yaml` is not valid or the path leads to something else.
std::optional<std::string> with_members(std::string_view yaml, MemberChange change);

}  // namespace planner::yaml
