#pragma once
// The bash functions with which every script of a plan reaches the machines.
#include <string>
#include <string_view>

#include "planner/emit/shell.hpp"

namespace planner::emit {

/// Appends `say`, `complain`, `die` and `on HOST COMMAND ARGUMENT...`, and refuses an old bash. `name`: of the script,
/// for its messages. `on` runs the program named in SWARMPLAN_ON, else ssh without any prompt.
void append_remote_functions(Shell& script, std::string_view name);

}  // namespace planner::emit
