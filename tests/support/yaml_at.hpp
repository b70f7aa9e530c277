#pragma once
// Values of printed YAML by their path, for tests.
#include <string>
#include <string_view>

#include "planner/base/yaml/yaml_value.hpp"

namespace planner::test {

/// Parses what the program printed, which has to be valid.
yaml::YamlValue parsed(std::string_view yaml);

/// The value at a dotted path, as text: "services.app.command.0". Returns "(none)" if it is missing. Joins a list with
/// " | ", and puts a mapping in braces.
std::string yaml_at(const yaml::YamlValue& root, const std::string& path);

}  // namespace planner::test
