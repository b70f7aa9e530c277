#pragma once
// Moves the labels of the user's existing Traefik service, such as the route to its dashboard, into the Traefik recipe.
// A recipe is a tested, highly available stack file that replaces the service.
#include <vector>

#include "planner/edits/recipes/fitting.hpp"
#include "planner/input/traefik/traefik_flags.hpp"

namespace planner::recipes {

/// Moves the labels from `fitting.old`, the user's service, to `fitting.stack`, the new stack file. `flags` is the old
/// Traefik's command line, which shows whether the routing labels were in effect. Routing labels that had no effect, or
/// that conflict with the recipe's own, are not moved.
void fit_traefik_labels(Fitting& fitting, const std::vector<traefik::Flag>& flags);

}  // namespace planner::recipes
