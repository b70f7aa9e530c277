#pragma once
// Sizes of the files for secrets and configs.
#include "planner/base/model/input_files.hpp"
#include "planner/input/stackfile/stack_file.hpp"

namespace planner::stackfile {

/// Fills StackObject::bytes. Paths are relative to the stack file. Skips paths with a variable or ~.
void look_up_sizes(StackFile& stack, const model::FileSize& size_of);

}  // namespace planner::stackfile
