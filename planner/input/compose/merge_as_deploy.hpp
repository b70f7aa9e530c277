#pragma once
// Merges stack files as `docker stack deploy -c A -c B` does, which differs from the merge of Docker Compose. Every
// swarmplan command that takes several files of one stack uses this merge.
#include <vector>

#include "planner/base/yaml/yaml_value.hpp"
#include "planner/input/stackfile/stack_file.hpp"

namespace planner::compose {

/// Merges the file `later` into `whole`, which holds the earlier files. Both may use the short and the long syntax.
/// Returns a StackTrouble, a problem to report to the user, for each setting that the merge drops or that has no
/// effect.
std::vector<stackfile::StackTrouble> merge_as_deploy(yaml::YamlValue& whole, yaml::YamlValue later);

}  // namespace planner::compose
