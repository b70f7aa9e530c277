#pragma once
// The commands and lines for the advice that swarmplan cannot try on the input: another server, or other storage.
#include <string>
#include <vector>

#include "planner/output/report/fix_lines.hpp"

namespace planner::report {

/// The managed database comes first. A step may have a sentence and no lines.
std::vector<FixLines> replacement_steps(const rules::Facts& facts, const fixes::Replacement& replacement);

/// The lines that put the named volumes of these services on a shared file system. Empty if they have other data too.
std::vector<FixLines> shared_volume_steps(const rules::Facts& facts, const std::vector<std::string>& services);

}  // namespace planner::report
