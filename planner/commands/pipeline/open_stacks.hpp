#pragma once
// Stages 1 and 2 for stack files that are judged as they are written: alone, or on the nodes of a spec or a dump.
#include <optional>

#include "planner/commands/pipeline/assess.hpp"

namespace planner::pipeline {

/// The files are InputFiles::stacks. `layout` has passed stage 1; it is nullopt if there is none. Its own services are
/// left out, but a spec still declares quorums, and what services of the same name use and keep.
Opened open_stacks(std::optional<Opened> layout, std::string_view file, const model::InputFiles& inputs);

}  // namespace planner::pipeline
