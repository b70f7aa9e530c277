#pragma once
#include <string>

#include "planner/base/yaml/yaml_value.hpp"

namespace planner::test {

/// Prints the tree and reads the text. Returns the path of the first value that differs, "services.web.image: web |
/// wec"; empty if none does.
std::string changed_by_printing(const yaml::YamlValue& tree);

}  // namespace planner::test
