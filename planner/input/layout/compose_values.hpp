#pragma once
// Turns values of the spec into those of a compose file, and keeps their positions.
#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/yaml/yaml_value.hpp"
#include "planner/input/layout/decode.hpp"

namespace planner::layout {

/// `branch` is the key of Compose that gets the value, or null if there is none. Reports only what TOML has changed or
/// YAML lacks. The reader of compose files checks the rest.
yaml::YamlValue compose_value(Decoder& decoder, const toml::node& node, const docker::KeyBranch* branch,
                              const Path& path);

/// Turns a mapping into a list of NAME=VALUE, and returns any other value as it is.
yaml::YamlValue as_assignments(yaml::YamlValue pairs);

/// Merges the value of `key` as `extends` does. Mappings merge key by key, and variables and labels merge by name in
/// either form. Any other value replaces that of the base.
void extend_value(yaml::YamlValue& base, yaml::YamlValue later, std::string_view key = "");

}  // namespace planner::layout
