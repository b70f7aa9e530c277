#pragma once
// Machines that stay and are to get another size. `migrate` and `plan` say the same about them.
#include <string>
#include <vector>

#include "planner/analysis/migration/hosts.hpp"

namespace planner::migration {

/// Their names. A running node has more than a spec leaves to its tasks, so it counts only if the spec asks for more.
std::vector<std::string> resized_hosts(const std::vector<Host>& hosts, const Side& from, const Side& to);

/// Whole sentences. `spec` has the new sizes.
std::string how_to_resize(const std::vector<std::string>& names, const std::string& spec);

}  // namespace planner::migration
