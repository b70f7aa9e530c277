#pragma once
// Decides --fail-on for `report` and `plan`, with the severities that the user has set for lint.
#include <string>
#include <vector>

#include "cli/commands/commands.hpp"

namespace cli {

/// Returns the exit code for the findings on `layout`, whose text is in `sources`. The output of these commands has the
/// default severities, so it prints the findings if only a setting makes them fail. `read` reads the bases of a spec.
ExitCode exit_code_with_settings(std::vector<planner::text::Finding> findings, FailOn fail_on,
                                 const std::string& layout, const planner::text::Sources& sources,
                                 const planner::model::FileLookup& read, Streams& streams);

}  // namespace cli
