#pragma once
// Tables of machines in scripts.
#include <string>
#include <string_view>
#include <vector>

#include "planner/emit/shell.hpp"

namespace planner::emit {

/// Appends "  COMMAND MACHINE …" with each machine as one word of the shell, in lines of about 110 characters. Appends
/// nothing without machines.
void append_machine_lines(Shell& script, const Shell& command, const std::vector<std::string>& machines);

}  // namespace planner::emit
