#pragma once
// Values that Swarm accepts and for which every node then rejects every task.
#include <vector>

#include "planner/input/stackfile/stack_file.hpp"

namespace planner::stackfile {

/// One trouble of the kind `rejected` for each.
std::vector<StackTrouble> find_rejected_values(const yaml::YamlValue& root);

}  // namespace planner::stackfile
