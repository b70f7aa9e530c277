#pragma once
// The files of a recipe: those of examples/recipes/NAME, under the name and with the settings of the user's service.
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "planner/input/stackfile/fitting_recipe.hpp"
#include "planner/output/recipes/old_service.hpp"

namespace planner::recipes {

struct WrittenRecipe {
  std::vector<std::pair<std::string, std::string>> files;  // the name and the text; the stack file is the first
  std::vector<std::string> notes;                          // sentences on what differs from the old service
  std::vector<std::string> before_deploy;                  // those of the notes that the owner must know first
  std::vector<std::string> left_over;                      // the names of the settings that were not copied
  std::vector<std::string> check_query;                    // lines of SQL that find what misses TestedRecipe::demands
  bool has_password = false;                               // only its owner may read the stack file
  bool has_env_values = false;                             // the stack file has a value from an env file
};

/// `service` is the name that clients use. Without an old service, the settings are those of the example. `stack` has
/// the user's files, whose names the recipe must not take for its own.
WrittenRecipe write_recipe(const stackfile::TestedRecipe& recipe, const std::string& service,
                           const yaml::YamlValue& stack, std::optional<OldService> old);

/// The key of the node label that the three members ask for with the values 1, 2 and 3: "db-member". It is empty for a
/// recipe without members.
std::string member_label(const stackfile::TestedRecipe& recipe, const std::string& service,
                         const yaml::YamlValue& stack);

}  // namespace planner::recipes
