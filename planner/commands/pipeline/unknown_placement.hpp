#pragma once
// Takes back the findings on services whose placement the input does not show, such as those of `docker service ps`.
#include <vector>

#include "planner/base/text/finding.hpp"
#include "planner/input/live/dump.hpp"

namespace planner::pipeline {

/// Keeps of the findings on such services those of the rules on running tasks.
void drop_guesses(std::vector<text::Finding>& findings, const live::Dump& dump);

}  // namespace planner::pipeline
