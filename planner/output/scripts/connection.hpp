// Prints the shell functions with which a script reaches a Swarm, and makes sure that it is the right one.
#pragma once

#include "planner/output/languages/languages.hpp"

namespace planner::scripts {

/// Returns the functions that print messages and that share the connections of ssh.
Shell connection_functions();

/// Returns the functions that compare the Swarm with the variable `swarm_id` of the plan, which may be empty.
Shell swarm_id_functions();

}  // namespace planner::scripts
