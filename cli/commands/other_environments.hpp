#pragma once
// Finds the other specs that deploy a stack file which `report --fix` edits.
#include <string>
#include <vector>

#include "planner/commands/report_fix/fix_project.hpp"

namespace cli {

/// Returns a sentence for each such spec. It looks in the folders of the spec and of its bases, and one level below.
std::vector<std::string> notes_on_shared_files(const planner::report_fix::FixResult& fixed);

}  // namespace cli
