#pragma once
// Compares YAML trees by their meaning: quotes matter only where they change the type, and keys have no order. The code
// that edits YAML files uses this to find what must change, and to verify its result.
#include <cstddef>
#include <optional>
#include <string_view>
#include <unordered_map>

#include "planner/base/text/list_edit.hpp"
#include "planner/base/yaml/yaml_value.hpp"

namespace planner::yaml {

/// Finds the keys of a mapping in constant time. The mapping must not gain or lose keys while the index is in use.
class FieldIndex {
 public:
  explicit FieldIndex(const YamlValue& map);

  /// Returns the index of the key in the mapping's entries, or nullopt if it is missing.
  std::optional<std::size_t> position(std::string_view key) const;
  /// Returns the value of the key, or null if it is missing.
  const YamlValue* get(std::string_view key) const;

 private:
  const YamlValue& map_;
  /// The table is empty for a small mapping, which is searched linearly.
  std::unordered_map<std::string_view, std::size_t> positions_;
};

/// Returns true if the trees have the same meaning. For example, web equals "web", but 80 differs from "80". The order
/// of list items matters.
bool means_the_same(const YamlValue& a, const YamlValue& b);

/// Compares two lists. Returns which item of `after` replaces each item of `before`, and which items are new. Equal
/// items are paired first, and those between them by position: from [a, b, c] to [a, x, c, d], x replaces b, and d is
/// new.
text::ItemPairs paired_items(const YamlValue& before, const YamlValue& after);

}  // namespace planner::yaml
