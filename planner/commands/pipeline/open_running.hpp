#pragma once
// This file parses the input of a command that acts on the tasks that run now, such as `maintain`. The input may
// combine stack files with a dump, which is saved output of Docker about a running Swarm.
#include <string_view>

#include "planner/commands/pipeline/assess.hpp"

namespace planner::pipeline {

/// Builds the cluster from `text`, the content of `file`, and from the stack files in `inputs`. Unlike open_layout,
/// which treats stack files as the next deploy, it keeps everything that a dump shows: where the tasks are, how the
/// running services are placed and updated, and the services that the files lack.
Opened open_running(std::string_view text, std::string_view file, const model::InputFiles& inputs);

}  // namespace planner::pipeline
