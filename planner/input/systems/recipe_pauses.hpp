#pragma once
// Provides the measured failover pauses of swarmplan's recipes, the tested database stacks that `init --recipe` writes.
// A pause is the time for which the database takes no writes after it loses a member. Reports can then give a measured
// figure for a stack that uses a recipe. A NamedService is a Swarm service with its host name and the name of its
// stack, and `services` lists all that are analysed.
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "planner/base/model/data_quorum.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// Returns the longest pauses that failure tests on real Docker engines have shown for a recipe, such as "postgres".
/// The result has the seconds after the loss of the primary, and after the loss of another member. Returns nullopt for
/// a recipe without a database.
std::optional<model::Pauses> pauses_of_recipe(std::string_view name);

/// Stores these pauses in DataQuorum::measured of each of the `quorums` (groups of replicating servers) whose members
/// all still have the scripts and the timeouts of a recipe.
void mark_recipes(std::span<const NamedService> services, std::vector<model::DataQuorum>& quorums);

}  // namespace planner::systems
