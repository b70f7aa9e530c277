#pragma once
// Generates, in memory, the recipes with which `report --fix` may replace the user's services. A recipe is a tested
// stack file for a replicated version of a service, such as a PostgreSQL cluster. To fit a recipe is to carry the
// settings of the user's service over into it. An AutoFix is one advised change that swarmplan can make by itself; its
// `obstacle`, if not empty, says why it cannot be made after all.
#include <map>
#include <span>
#include <string>

#include "planner/commands/report_fix/project.hpp"
#include "planner/edits/file_edits/auto_fixes.hpp"
#include "planner/edits/recipes/write_recipe.hpp"

namespace planner::report_fix {

/// Maps the name of a service to the files of the recipe that replaces it.
using FittedRecipes = std::map<std::string, recipes::WrittenRecipe>;

/// Generates the recipe of each fix that uses one and is not yet ruled out by an obstacle. It also updates
/// `auto_fixes`: a fix gets an obstacle if its recipe cannot take over all settings of the service, a question if the
/// recipe needs something that only the owner can confirm, and a numbered output folder if the usual one is taken or
/// contains conflicting files. `project` is the in-memory copy of the user's files, and `input` gives the same files
/// parsed as they are written, with their analysis.
FittedRecipes fit_recipes(const Project& project, const file_edits::WrittenInput& input,
                          std::span<file_edits::AutoFix> auto_fixes);

}  // namespace planner::report_fix
