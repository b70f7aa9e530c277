#pragma once
// Sets and removes keys in the text of a TOML file, and keeps its comments and layout. swarmplan uses this to edit the
// spec, the user's description of the cluster.
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/toml_text/entries.hpp"

namespace planner::toml_text {

struct KeyChange {
  /// A change sets the key to a value, sets it to a list, appends items to its list, or removes the key.
  enum class Kind { set, set_list, append, remove };

  Kind kind = Kind::set;
  /// The keys lead from the root table and have no quotes: {"cluster", "labels", "db-member=1"}. An item of a list has
  /// the key that item_key() gives for its index before all changes.
  Path path;
  /// Each value is TOML text. `set` takes one value, or several that take the place of one item. `set_list` takes all
  /// items, and `append` the new ones. Appended tables get [[headers]], unless the list is written in brackets.
  std::vector<std::string> values = {};
  /// A new key goes before this key of its table. By default, it goes after the last one.
  std::string before = {};
};

/// Returns the edited text. Changes to the same path apply in order. No path may be a prefix of another, unless it
/// appends to tables with headers. Returns nullopt if `toml` has syntax errors, or if the edited text would not parse
/// to exactly the intended content.
std::optional<std::string> with_changes(std::string_view toml, std::span<const KeyChange> changes);

}  // namespace planner::toml_text
