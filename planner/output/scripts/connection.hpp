// Prints the shell functions with which a script reaches its machines.
#pragma once

#include "planner/output/languages/languages.hpp"

namespace planner::scripts {

/// Returns the functions that print messages and that share the connections of ssh.
Shell connection_functions();

}  // namespace planner::scripts
