#pragma once
// Adapts the Redis recipe, a tested stack file for a highly available Redis, when the user's service that it replaces
// runs Valkey. The recipe then runs Valkey too, because Redis cannot read Valkey's data files. A Fitting holds the
// user's old service and the stack file that is being edited.
#include <string>
#include <vector>

#include "planner/output/recipes/fitting.hpp"
#include "planner/output/recipes/old_command.hpp"

namespace planner::recipes {

/// Returns true if the user's old service runs Valkey.
bool replaces_valkey(const Fitting& fitting);

/// Changes the image, the user and the program names of the recipe's servers to those of Valkey.
void switch_to_valkey(Fitting& fitting);

/// Returns the words of VALKEY_EXTRA_FLAGS, which the official image's entrypoint appends to the old server's
/// command-line `arguments`, and marks that variable as handled. Returns an empty list, and leaves the variable
/// unhandled, if the entrypoint may not have run or the value contains quotes or backslashes.
std::vector<std::string> take_extra_flags(Fitting& fitting, const ServerArguments& arguments);

}  // namespace planner::recipes
