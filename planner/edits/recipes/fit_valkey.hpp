#pragma once
// Adapts the Redis recipe, a tested stack file for a highly available Redis, when the user's service that it replaces
// runs Valkey. The recipe then runs Valkey too, because Redis cannot read Valkey's data files. A Fitting holds the
// user's old service and the stack file that is being edited.
#include <string>
#include <vector>

#include "planner/edits/recipes/fitting.hpp"
#include "planner/edits/recipes/old_command.hpp"

namespace planner::recipes {

/// Returns true if the user's old service runs Valkey.
bool replaces_valkey(const Fitting& fitting);

/// Changes the image, the user and the program names of the recipe's servers to those of Valkey.
void switch_to_valkey(Fitting& fitting);

/// Returns the words of the old service's variable VALKEY_EXTRA_FLAGS, which the official image's entrypoint appends to
/// the server's command-line `arguments`. Removes the variable from `fitting.old`, so that it is not reported as left
/// out of the recipe. Changes nothing and returns an empty list if the service does not run Valkey, sets its own
/// `entrypoint` or starts the server through a shell or script, or if the value contains quotes or backslashes.
std::vector<std::string> take_extra_flags(Fitting& fitting, const ServerArguments& arguments);

}  // namespace planner::recipes
