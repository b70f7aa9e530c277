#pragma once
// Recognises the stores of swarmplan's own recipes, whose pauses were measured.
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "planner/base/model/data_quorum.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// The longest pauses that rehearsals of the recipe have shown. Returns nullopt for a recipe without a store.
std::optional<model::Pauses> pauses_of_recipe(std::string_view name);

/// Sets DataQuorum::measured where all members have the scripts and the timeouts of a recipe.
void mark_recipes(std::span<const NamedService> services, std::vector<model::DataQuorum>& quorums);

}  // namespace planner::systems
