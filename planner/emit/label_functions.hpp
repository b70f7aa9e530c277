#pragma once
// Bash functions of labels.sh and bootstrap.sh that set the planned labels on a Swarm's nodes.
#include <string>

#include "planner/emit/shell.hpp"

namespace planner::emit {

/// The functions `labelled`, `nodes` and `pool`, which `plan` calls, and `label_all`, which does the work. They expect
/// `swarm ARGUMENT…` to run docker against a manager, `say` and `complain` to print, and `dry_run` to be set.
void append_label_functions(Shell& script);

}  // namespace planner::emit
