#pragma once
// Gives the recipe for Traefik the labels of the old Traefik itself.
#include <vector>

#include "planner/output/recipes/fitting.hpp"
#include "planner/output/recipes/traefik_flags.hpp"

namespace planner::recipes {

/// `flags` are those of the old Traefik, which say whether it read its labels.
void fit_traefik_labels(Fitting& fitting, const std::vector<TraefikFlag>& flags);

}  // namespace planner::recipes
