#pragma once
// The parts of firewall.sh that are the same for every plan. Order in the script: head, the plan's data, steps.
#include <string>

#include "planner/emit/shell.hpp"

namespace planner::emit {

/// Appends the usage and `on`, which runs every remote command.
void append_firewall_head(Shell& script);

/// Appends what runs on a machine, how the rules are rolled out, and the call of main.
void append_firewall_steps(Shell& script);

}  // namespace planner::emit
