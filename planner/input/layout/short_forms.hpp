#pragma once
// Moves the keys that a spec may write in a short form to the tables that declare them. A key keeps its position, so
// that findings point at what the user wrote. Every later step reads only the long form.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/toml_text/change_toml.hpp"
#include "planner/base/toml_text/read_toml.hpp"
#include "planner/input/layout/field.hpp"
#include "planner/input/layout/spec.hpp"

namespace planner::layout {

/// Nodes and zones that are written without a region are in this one.
inline constexpr std::string_view kMainRegion = "main";

/// A key that may also stand at the top level or in [cluster], because only one section has it.
struct LooseKey {
  std::string_view section;
  const Field* field = nullptr;
};

const std::vector<LooseKey>& loose_keys();

/// Returns true for a key of a zone that may also stand at the top level or in [cluster], such as `workers`.
bool is_loose_key_of_zone(std::string_view key);

/// Moves the loose keys of one file to their sections, and gives each key its declared spelling. It runs before the
/// bases are merged, so that either form replaces the other.
void expand_settings(toml_text::TomlReading& spec, std::string_view file);

/// Moves the nodes at the top level of the merged spec to their zones.
void expand_nodes(toml::table& spec, std::vector<text::Finding>& findings, std::string_view file);

/// Moves the zones that are written before the first region into kMainRegion.
void gather_loose_zones(std::vector<PlaceSpec>& places);

struct MovedKey {
  toml_text::Path from, to;
};

/// Finds the keys of a spec in its text, for the commands that edit it.
class WrittenPaths {
 public:
  explicit WrittenPaths(std::string_view spec);

  /// Returns the path at which the text has a key, or the argument if the key is absent or in its long form.
  toml_text::Path path_of(toml_text::Path path) const;

 private:
  std::vector<MovedKey> moves_;  // The latest is first.
};

/// As toml_text::with_changes, for paths in the long form.
std::optional<std::string> with_spec_changes(std::string_view spec, std::vector<toml_text::KeyChange> changes);

}  // namespace planner::layout
