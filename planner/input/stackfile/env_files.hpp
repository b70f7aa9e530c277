#pragma once
// Reads the env files of a stack file as `docker stack deploy` does.
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/input/stackfile/stack_file.hpp"

namespace planner::stackfile {

/// Fills StackFile::env_files. Paths are relative to the stack file. Skips paths with a variable or ~, and unreadable
/// files. Returns the finding too-large for each file that is not read for its size.
std::vector<text::Finding> look_up_env_files(StackFile& stack, const model::InputFiles& inputs);

}  // namespace planner::stackfile
