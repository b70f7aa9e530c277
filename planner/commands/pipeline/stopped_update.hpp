#pragma once
// The risk of a forced update that only a dump shows.
#include "planner/analysis/failure/forecast.hpp"
#include "planner/input/live/dump.hpp"

namespace planner::pipeline {

/// A forced update continues one that was stopped.
void add_stopped_update(failure::ForceUpdate& update, const live::Dump& dump);

}  // namespace planner::pipeline
