#pragma once
// Opens the input of a command that acts on the tasks that run now.
#include <string_view>

#include "planner/commands/pipeline/assess.hpp"

namespace planner::pipeline {

/// As open_layout, which judges stack files as the next deploy. Here a dump in front of them keeps all that it shows:
/// where the tasks are, how the running services are placed and updated, and the services that the files lack.
Opened open_running(std::string_view text, std::string_view file, const model::InputFiles& inputs);

}  // namespace planner::pipeline
