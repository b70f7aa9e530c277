#pragma once
// Finds the findings that a change of the files has brought, for `report --fix` and for the second `plan`.
#include <span>
#include <vector>

#include "planner/base/text/finding.hpp"

namespace planner::text {

/// Lines and figures change with other edits, so a finding is known by its severity, its rule and its place. It is new
/// if there are more such findings than before, and none had its message. The result points into `after`, and has the
/// errors first.
std::vector<const Finding*> new_findings(std::span<const Finding> before, std::span<const Finding> after);

}  // namespace planner::text
