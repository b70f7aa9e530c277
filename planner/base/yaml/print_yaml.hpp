#pragma once
// Prints YAML that every parser reads alike: YAML 1.1 (PyYAML), 1.2, and mixtures such as docker's.
#include <string>
#include <string_view>

#include "planner/base/yaml/yaml_value.hpp"

namespace planner::yaml {

/// Prints a string as a scalar on one line: without quotes only if no parser reads it as anything else. Bytes that are
/// not UTF-8 become U+FFFD.
std::string yaml_quote(std::string_view text);

/// Prints text for a comment on one line. Line breaks and other control characters become escapes.
std::string yaml_comment(std::string_view text);

/// Prints a mapping or sequence as a document, indented by two spaces, with a final line break. A plain scalar
/// that docker reads as a number or boolean is printed as it is, any other scalar as a string.
std::string print_yaml(const YamlValue& document);

}  // namespace planner::yaml
