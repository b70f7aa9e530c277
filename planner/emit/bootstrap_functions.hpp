#pragma once
// The bash functions of bootstrap.sh that are the same for every plan. Order in the script: head, label functions, the
// plan's data, checks, steps.
#include <string>

#include "planner/emit/shell.hpp"

namespace planner::emit {

/// Appends the usage, the notes on join tokens, and `on`, which runs every remote command.
void append_bootstrap_head(Shell& script);

/// Appends the functions that read addresses and check the machines before any change.
void append_bootstrap_checks(Shell& script);

/// Appends init, join, label, availability, and the call of main.
void append_bootstrap_steps(Shell& script);

}  // namespace planner::emit
