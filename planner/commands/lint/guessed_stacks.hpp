// `report` guesses which files of a folder are stacks, and merges files that are named together. `lint` checks each
// file by itself, and adds the findings of that guess as hints, so that a wrong guess fails no CI job.
#pragma once

#include <string>
#include <vector>

#include "planner/commands/lint/lint_stacks.hpp"

namespace planner::lint {

/// Adds the findings that the `stacks` have in one Swarm, and that `linted` lacks. Returns false if there are none.
bool add_guessed_findings(const StackJudge& judge, const std::vector<StackFiles>& stacks, Linted& linted);

/// Does that for the stacks of each folder. It leaves out the stacks with a file in `of_specs`, which a spec deploys.
void add_findings_of_folders(const StackJudge& judge, const LintInput& input, const text::Sources& sources,
                             const std::vector<std::string>& of_specs, Linted& linted);

}  // namespace planner::lint
