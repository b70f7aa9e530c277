#pragma once
// Finds dollar signs that `docker stack deploy` expands although they were meant for the container, and those that
// reach a program although they were meant for a shell.
#include <vector>

#include "planner/input/stackfile/stack_file.hpp"

namespace planner::stackfile {

std::vector<StackTrouble> find_lost_dollars(const yaml::YamlValue& root);

}  // namespace planner::stackfile
