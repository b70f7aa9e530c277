#pragma once
// Properties of passing any text through all stages: read, assess, report, simulate.
#include <string>
#include <string_view>

#include "planner/base/model/input_files.hpp"

namespace planner::test {

/// Returns the violated property; empty if all hold. Only reads texts with more than 2,000 nodes. Simulates only if the
/// spec's compose files are readable.
std::string broken_on_the_way(std::string_view text, const model::InputFiles& inputs = {});

}  // namespace planner::test
