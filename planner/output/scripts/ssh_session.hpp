// Prints the two bash programs through which `migrate --apply` and `maintain --apply` reach the machines.
#pragma once

#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/output/languages/languages.hpp"

namespace planner::scripts {

/// The program takes NAME ADDRESS PUBLIC for each machine, then --, then the options of the scripts for ssh. It prints
/// these fields, each followed by NUL: the PATH for `remote_call_script`, the number of ssh's options, those options,
/// and for each machine the host to log in to, its address and its listen address. It ends when its input ends.
Shell find_ways_script(const model::Network& network);

/// The program takes `on HOST COMMAND…` or `join_machine HOST ADDRESS LISTEN-ADDRESS MANAGER:PORT`.
Shell remote_call_script(const std::vector<std::string>& ssh_options);

}  // namespace planner::scripts
