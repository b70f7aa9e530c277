#pragma once
// Finds the stacks of a repository for `init`, `report` and `lint`, and tells the user what was found.
#include <filesystem>

#include "cli/commands/commands.hpp"
#include "cli/commands/lint_steps.hpp"
#include "planner/commands/lint/find_stacks.hpp"

namespace cli {

/// The paths of the result begin in `folder`. It honours `exclude` in the folder's swarmplan.toml.
planner::lint::FoundStacks stacks_in_folder(const std::filesystem::path& folder,
                                            const std::optional<planner::lint::SpecSearch>& for_spec = {});

/// Returns the commands of the project, with paths that begin in the working folder. `found` is the folder's content,
/// and `texts` has the files that have been read already.
std::vector<planner::lint::ProjectCommand> commands_in_folder(const std::filesystem::path& folder,
                                                              const FilesInFolder& found,
                                                              const planner::text::Sources& texts);

/// Returns the stacks of each folder, with paths that begin in the working folder.
std::vector<std::vector<planner::lint::StackFiles>> stacks_of_folders(const std::vector<std::string>& folders);

/// Names the specs in the folder, for a report that reads none of them.
void tell_of_specs(const std::filesystem::path& folder, Streams& streams);

/// Names the files that belong to no stack, with one line for each reason.
void tell_of_skipped(const planner::lint::FoundStacks& found, Streams& streams);

/// If an argument is a folder, replaces it with its spec, and with the stacks that `lint` checks beside that spec, as
/// if --stack named them. Returns the folder if it stands for all stacks, and otherwise an empty string.
std::string replace_folder_by_stacks(ReportArguments& arguments, Streams& streams);

/// A verdict on two applications that were merged by mistake means nothing, so that finding is always printed.
void tell_of_merged_applications(const std::vector<planner::text::Finding>& findings, Streams& streams);

}  // namespace cli
