#pragma once
// What `docker stack deploy` reads, as a tree of YAML.
#include "planner/base/yaml/yaml_value.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::stackfile {

/// Returns the whole content of stack.yml. Each value has the position of the compose file's value that it comes from,
/// else that of its service in the spec.
yaml::YamlValue stack_tree(const Stack& stack, const model::Cluster& cluster);

}  // namespace planner::stackfile
