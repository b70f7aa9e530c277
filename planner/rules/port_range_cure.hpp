#pragma once
// How a range of ports that Docker refuses has to be written.
#include <string>

#include "planner/input/stackfile/stack_file.hpp"

namespace planner::rules {

/// "write the range in the short form: \"9000-9010:9000-9010\""; empty where the trouble is no range of ports.
std::string port_range_cure(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble);

}  // namespace planner::rules
