#pragma once
// A stack file as it is deployed from a shell that sets none of its variables.
#include <optional>

#include "planner/input/stackfile/stack_file.hpp"

namespace planner::stackfile {

/// Leaves `environment` and values with an empty default as they are. Returns nullopt if nothing else has a default.
std::optional<StackFile> with_defaults(const StackFile& file);

}  // namespace planner::stackfile
