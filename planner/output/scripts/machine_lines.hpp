#pragma once
// Lines that several scripts have: tables of machines, and the functions that reach them.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/output/languages/languages.hpp"

namespace planner::scripts {

/// Every script has a head, its plan, this line, and then only fixed text.
inline constexpr char kEndOfPlan[] =
    "\n# ==== The plan ends here. The rest of this script is the same in every plan of this swarmplan release. ====\n";

/// Appends "  COMMAND MACHINE …" with each machine as one word of the shell, in lines of about 110 characters. Appends
/// nothing without machines.
void append_machine_lines(Shell& script, const Shell& command, const std::vector<std::string>& machines);

/// Returns `say`, `complain`, `die`, `on HOST COMMAND ARGUMENT...` and the functions of find_ways.sh, which refuse an
/// old bash. `name`: of the script, for its messages. `on` runs the program named in SWARMPLAN_ON, else ssh without any
/// prompt.
Shell remote_functions(std::string_view name);

/// Returns the lines of the plan that those functions read. `publics` has the public addresses, as NAME=ADDRESS.
Shell ssh_settings(const model::Network& network, const std::vector<std::string>& publics = {});
Shell ssh_settings(const model::Cluster& cluster);

}  // namespace planner::scripts
