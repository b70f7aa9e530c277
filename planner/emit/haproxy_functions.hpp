#pragma once
// The bash functions of haproxy.sh that are the same for every plan. Order in the script: head, the functions of
// remote_functions.hpp, configuration, the plan's data, roll-out.
#include <string>

#include "planner/emit/shell.hpp"

namespace planner::emit {

/// Appends the usage.
void append_haproxy_head(Shell& script);

/// Appends the functions that take the plan's data and print the configuration of a zone's load balancers.
void append_haproxy_configuration(Shell& script);

/// Appends the functions that bring it to the hosts, and the call of main.
void append_haproxy_rollout(Shell& script);

}  // namespace planner::emit
