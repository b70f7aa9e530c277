#pragma once
// The steps that give a recipe the settings of the service that it replaces, and the parts that they share.
#include <string>
#include <string_view>
#include <vector>

#include "planner/input/stackfile/fitting_recipe.hpp"
#include "planner/output/recipes/old_service.hpp"
#include "planner/output/recipes/recipe_lines.hpp"

namespace planner::recipes {

/// The service that clients use still has the name TestedRecipe::service.
struct Fitting {
  const stackfile::TestedRecipe& recipe;
  RecipeLines& lines;
  OldService& old;
  std::vector<std::string>& notes;  // sentences for the user
};

/// What only one recipe has, each in a file of its own.
void fit_postgres(Fitting& fitting);
void fit_redis(Fitting& fitting);
void fit_traefik(Fitting& fitting);

/// The names, networks and ports by which clients reach the service, and the version of the file.
void fit_access(Fitting& fitting, const yaml::YamlValue& own_networks);

/// Copies the definition of a network, volume, secret or config, so that the recipe is also a stack by itself.
void copy_definition(Fitting& fitting, const std::string& kind, const std::string& name);

/// Moves a key of the old service to this mapping, with the definitions that it names. Returns false if it has none.
bool move_key(Fitting& fitting, const std::string& key, RecipeLines::Path to);

/// Of the old image: "16-alpine"; empty if it has none.
std::string tag_of(const OldService& old);

/// Says what follows if the old image has more than the program of the recipe.
void note_other_image(Fitting& fitting, std::string_view consequence);

/// Lets the proxy listen on `port` in place of `usual`.
void listen_on(Fitting& fitting, std::string_view usual, const std::string& port);

}  // namespace planner::recipes
