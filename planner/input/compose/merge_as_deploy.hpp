#pragma once
// Merges stack files as `docker stack deploy -c A -c B` does, for every command.
#include <vector>

#include "planner/base/yaml/yaml_value.hpp"
#include "planner/input/stackfile/stack_file.hpp"

namespace planner::compose {

/// Merges `later` into `whole`. Both may have short and long forms. Returns what is lost, or has no effect.
std::vector<stackfile::StackTrouble> merge_as_deploy(yaml::YamlValue& whole, yaml::YamlValue later);

}  // namespace planner::compose
