#pragma once
// The stack files of one deployment, as `docker stack deploy -c A -c B` merges them.
#include <string>
#include <vector>

#include "planner/base/text/sources.hpp"
#include "planner/input/stackfile/read_stack.hpp"

namespace planner::lint {

/// `names` lists the files, each of which is in `sources`. Later files win. Every position in the result has the file
/// index of its origin: 1 for the first name. Returns no stack if a file cannot be read.
stackfile::StackReading merge_stacks(const text::Sources& sources, const std::vector<std::string>& names);

/// Gives each finding on the merged stack the name of the file that it is in.
void name_origins(std::vector<text::Finding>& findings, const std::vector<std::string>& names);

}  // namespace planner::lint
