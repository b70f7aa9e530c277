#pragma once
// What can take the place of a service that no other placement makes survive: a managed service, or a tested recipe.
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/fixes/cluster_index.hpp"
#include "planner/analysis/fixes/trial.hpp"
#include "planner/input/stackfile/fitting_recipe.hpp"

namespace planner::fixes {

/// It is not tried on the input, because it changes more than placement.
struct Replacement {
  std::size_t service = 0;       // index in Cluster::services
  std::string words = {};        // the choices, in the form of the texts of a Fix
  std::string_view engine = {};  // of [database], for a managed one; empty: it is not a known database
  const stackfile::TestedRecipe* recipe = nullptr;  // null: none runs its program
  bool one_of_several = false;                      // that recipe fits other services too
  bool changes_product = false;  // the recipe is only offered, beside all that a store without one can do

  bool has_own_recipe() const { return recipe != nullptr && !changes_product; }
};

struct RecipeCommand {
  std::string line;    // that writes the recipe
  std::string folder;  // into which it writes, as the input has to name it
};

/// The replacement must have a recipe. Paths are those that the cluster has now.
RecipeCommand command_for(const model::Cluster& cluster, const Replacement& replacement);

/// The stack files or compose files that have the service.
std::vector<std::string> files_with(const model::Cluster& cluster, const model::Service& service);

/// For a database, a cache or a queue that has one copy of its data.
Replacement replacement_of_store(const model::Cluster& cluster, const ClusterIndex& index, std::size_t service,
                                 bool database);

/// What a store can be replaced with: "a PostgreSQL cluster", "a cluster on three nodes".
std::string cluster_words(const model::Cluster& cluster, const Replacement& replacement);

/// For the first Traefik that runs as one task, if that is a weakness of the application. Its words give the reason.
std::optional<Replacement> replacement_of_proxy(const Judged& judged);

/// True if the recipe for Traefik takes away the cause of this finding.
bool goes_with_proxy(const model::Cluster& cluster, const Replacement& proxy, const model::Hazard& hazard);

}  // namespace planner::fixes
