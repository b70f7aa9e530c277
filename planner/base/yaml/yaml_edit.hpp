#pragma once
// Builds and changes trees of YAML. A new value gets the position of the value that it replaces or comes from.
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/yaml/yaml_value.hpp"

namespace planner::yaml {

YamlValue new_text(std::string text, const YamlValue& at = {});   // always a string
YamlValue new_plain(std::string text, const YamlValue& at = {});  // a number or boolean
YamlValue new_mapping(const YamlValue& at = {});
YamlValue new_mapping_for(std::size_t entries);  // with room for them, where thousands of mappings are made
YamlValue new_sequence(const YamlValue& at = {});
YamlValue new_integer(std::int64_t value);
YamlValue new_real(double value);
YamlValue new_flag(bool value);

/// True for a mapping or sequence without content.
bool is_empty(const YamlValue& value);

/// Appends an entry, whose key must be new. Returns its value.
YamlValue& add(YamlValue& map, std::string_view key, YamlValue value, std::vector<std::string> comment = {});

/// Appends an entry unless it is empty, so that the default of the reader applies.
void add_if_any(YamlValue& map, std::string_view key, YamlValue value);
void add_if_any(YamlValue& map, std::string_view key, std::string_view text);
void add_if_any(YamlValue& map, std::string_view key, const std::optional<int>& value);

/// Replaces the value of the key, or appends it. Turns null into a mapping.
YamlValue& set(YamlValue& map, std::string_view key, YamlValue value);

/// Returns the value of the key; creates a mapping if there is none.
YamlValue& mapping_in(YamlValue& map, std::string_view key);

/// Removes the key and returns its value.
std::optional<YamlValue> take(YamlValue& map, std::string_view key);

YamlValue* value_in(YamlValue& map, std::string_view key);

/// Sets the file index of every position.
void mark_file(YamlValue& value, int file);

}  // namespace planner::yaml
