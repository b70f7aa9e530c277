#pragma once
// This file parses the input of a command that acts on the tasks that run now, such as `maintain`. The input may
// combine stack files with a dump, which is saved output of Docker about a running Swarm.
#include <string_view>

#include "planner/commands/pipeline/assess.hpp"

namespace planner::pipeline {

/// Returns the model of the Swarm's nodes and services together with the parsed dump, or else the errors. `text` is the
/// content of `file`, a dump or a TOML description of the Swarm. `inputs` has the user's stack files and variables. The
/// stack files are not treated as the next deploy, so the model keeps everything that a dump shows: where the tasks
/// are, how the running services are placed and updated, and the services that the files lack.
Opened open_running(std::string_view text, std::string_view file, const model::InputFiles& inputs);

}  // namespace planner::pipeline
