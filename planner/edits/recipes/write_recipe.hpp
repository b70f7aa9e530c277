#pragma once
// Generates the files of a recipe, which is a tested stack for a highly available PostgreSQL, MariaDB, Redis or
// Traefik, with its documentation. The templates in examples/recipes/NAME get the name and the settings of the user's
// "old" service, which the recipe replaces. Nothing is written to disk here. `recipe` selects one of the built-in
// recipes, and `old` holds the settings of the old service.
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "planner/edits/recipes/move_commands.hpp"
#include "planner/edits/recipes/old_service.hpp"
#include "planner/input/stackfile/fitting_recipe.hpp"

namespace planner::recipes {

struct WrittenRecipe {
  /// Each pair has a file's name and contents. The stack file comes first.
  std::vector<std::pair<std::string, std::string>> files;
  /// These sentences tell the user what differs from the old service.
  std::vector<std::string> notes;
  /// The user must read this subset of `notes` before deploying.
  std::vector<std::string> before_deploy;
  /// The old service's settings with these names were not copied.
  std::vector<std::string> left_over;
  /// These sentences say what the recipe needs and only the owner can confirm.
  std::vector<std::string> doubts;
  /// The recipe's own placement replaces these constraints of the old service.
  std::vector<std::string> removed_pins;
  /// These constraints are left over.
  std::vector<std::string> lacks_constraints;
  /// These lines of SQL find anything in the old database that violates the recipe's requirements
  /// (TestedRecipe::demands). The list is empty if the recipe has no requirements.
  std::vector<std::string> check_query;
  /// These commands move the data of the old service into the recipe.
  MoveCommands move;
  /// This clause says why the recipe may run a lower release than the old service, or another major version of
  /// PostgreSQL. It is empty if that is ruled out.
  std::string other_release;
  /// If it is false, the stack file lacks a setting, and must not be written.
  bool is_complete = true;
  /// The stack file may contain a password, so only its owner should be able to read it.
  bool has_password = false;
  /// The stack file contains a value that was copied from an env file. Any such value may be a secret.
  bool has_env_values = false;
  /// If the recipe has members, this node label pins them.
  std::string member_label;

  /// Adds a note that the user must read or act on before deploying.
  void warn(std::string sentences) {
    before_deploy.push_back(sentences);
    notes.push_back(std::move(sentences));
  }
};

/// Generates the files so that clients connect to the name `service`. Without `old`, the template's settings stay.
/// `stack` is the user's merged stack, whose service, network and volume names the recipe must not reuse.
WrittenRecipe write_recipe(const stackfile::TestedRecipe& recipe, const std::string& service,
                           const yaml::YamlValue& stack, std::optional<OldService> old);

/// Returns the key of the node label, such as "db-member", whose values 1, 2 and 3 pin the recipe's three database
/// servers to their nodes. The result is empty for Traefik, which has no such servers. The parameters are those of
/// write_recipe.
std::string member_label(const stackfile::TestedRecipe& recipe, const std::string& service,
                         const yaml::YamlValue& stack);

/// Turns the label of the members, such as db-member, into one that only their stack uses: shop.db-member.
void give_label_to_stack(const std::string& stack, WrittenRecipe& written);

}  // namespace planner::recipes
