// Prints the shell functions with which a script reaches a Swarm, and makes sure that it is the right one.
#pragma once

#include <string_view>

#include "planner/output/languages/languages.hpp"

namespace planner::scripts {

/// Returns a program that takes the place of ssh, and keeps one connection to each host. It must be the file `ssh` of a
/// new, private folder that stands first on the PATH. With the argument --close it ends them, and removes that folder.
std::string_view ssh_wrapper();

/// Returns the functions that print messages and that share the connections of ssh.
Shell connection_functions();

/// Returns the functions that compare the Swarm with the variable `swarm_id` of the plan, which may be empty.
Shell swarm_id_functions();

}  // namespace planner::scripts
