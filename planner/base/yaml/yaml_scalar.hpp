#pragma once
// The type of a plain YAML scalar in Docker's parsers: string, number, boolean.
#include "planner/base/yaml/yaml_value.hpp"

namespace planner::yaml {

/// `old_boolean`: yes, no, on, off, y, n. Booleans up to Docker 20.10's client (YAML 1.1), strings since then (YAML
/// 1.2).
enum class ScalarType { text, integer, real, boolean, old_boolean, timestamp };

/// Resolves the type as gopkg.in/yaml.v3 does: github.com/go-yaml/yaml/blob/v3/resolve.go
ScalarType type_of(const YamlValue& scalar);

}  // namespace planner::yaml
