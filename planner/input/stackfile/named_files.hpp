#pragma once
// Looks up the files that a stack file names: reads its env files as `docker stack deploy` does, and finds the sizes of
// its secrets and configs.
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/input/stackfile/stack_file.hpp"

namespace planner::stackfile {

/// Fills StackFile::env_files. Paths are relative to the stack file. Skips paths with a variable or ~, and unreadable
/// files. Returns the finding too-large for each file that is not read for its size. Unless the variables
/// have values, it also fills StackFile::dot_env.
std::vector<text::Finding> look_up_env_files(StackFile& stack, const model::InputFiles& inputs);

/// Fills StackObject::bytes. Paths are relative to the stack file. Skips paths with a variable or ~.
void look_up_sizes(StackFile& stack, const model::FileSize& size_of);

}  // namespace planner::stackfile
