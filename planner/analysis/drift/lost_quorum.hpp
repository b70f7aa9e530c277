#pragma once
// Whether a running Swarm takes changes.
#include <string>

#include "planner/input/live/dump.hpp"

namespace planner::drift {

/// Returns why no manager takes changes; empty if one does, or if the dump does not say it.
std::string lost_quorum(const live::Dump& dump);

}  // namespace planner::drift
