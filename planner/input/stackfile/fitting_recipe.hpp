#pragma once
// The tested stacks that `init --recipe` writes, and which of them can take the place of a service.
#include <span>
#include <string>
#include <string_view>

#include "planner/base/model/service.hpp"

namespace planner::stackfile {

struct TestedRecipe {
  std::string_view name;                // "postgres"
  std::string_view product;             // "PostgreSQL"
  std::string_view service;             // the name of the service that its clients use, unless it replaces one
  std::string_view data_steps = {};     // the page and the heading on moving old data in; empty for a proxy
  std::string_view restore_steps = {};  // the same for what follows the deploy; may be empty
  std::string_view demands = {};  // sentences on what it needs of an application, which lead to a query; may be empty
};

std::span<const TestedRecipe> tested_recipes();

/// Returns null for an unknown name.
const TestedRecipe* find_recipe(std::string_view name);

/// Returns null if no recipe can serve the clients of the service.
const TestedRecipe* recipe_for(const model::Service& service);

/// True for MariaDB in place of MySQL. Only the owner may choose that.
bool changes_product(const TestedRecipe& recipe, const model::Service& service);

inline constexpr std::string_view kFromMySqlToMariaDb =
    "The recipe runs MariaDB in place of MySQL, so check that your application supports MariaDB. The data moves only "
    "as a dump. MariaDB stores JSON as text, and lacks the operators -> and ->> and indexes on expressions.";

inline constexpr std::string_view kValkey = "Valkey";

/// What the recipe runs in place of this service. That of Redis runs Valkey in place of Valkey.
std::string_view product_of(const TestedRecipe& recipe, const model::Service& service);

/// For a service that users would expect a recipe to fit: "the recipe for Redis was not tested with KeyDB". It is empty
/// for any other service, and if a recipe fits.
std::string why_no_recipe(const model::Service& service);

/// Where `init` writes it unless it is told otherwise: "recipes/postgres".
std::string default_folder(const TestedRecipe& recipe);

inline constexpr std::string_view kRecipeStackFile = "stack.yml";

}  // namespace planner::stackfile
