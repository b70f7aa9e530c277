#pragma once
// This file provides the steps of the command `init`: it recognises the user's compose files, and prepares a recipe to
// replace one of their services. A recipe is a tested stack file for a replicated product, such as a database, which
// takes over the settings of the replaced service.
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/base/model/stack_source.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/edits/recipes/write_recipe.hpp"
#include "planner/output/reference/starter_spec.hpp"

namespace planner::pipeline {

/// Returns the standard names of compose and stack files, in the order in which `init` looks for them.
std::span<const std::string_view> compose_file_names();

/// Returns true if the name ends in .yml or .yaml, and is not that of a hidden file.
bool is_yaml_name(std::string_view name);

/// Returns true for names such as "docker-compose.swarm.yml" and "prod-stack.yaml". Returns false for an override file,
/// which is incomplete by itself.
bool is_named_like_compose_file(std::string_view name);

/// Returns true if the file defines a service. A file with a syntax error counts if a line begins with `services:`, so
/// that the error gets reported.
bool has_services(const std::string& name, const std::string& text);

struct RecipeRequest {
  /// The name must be that of an existing recipe.
  std::string recipe;
  /// `service` names the service to replace. An empty name selects the only service that the recipe fits.
  std::string service;
  /// Each pair has the name and the text of one of the user's stack files.
  std::vector<std::pair<std::string, std::string>> files;
  /// If true, the user named the files explicitly, so the request is refused if they lack the service. If false, a
  /// missing service is allowed, and the recipe then replaces nothing.
  bool files_named = false;
  /// This callback reads a file by its path. It is used for the env files of the replaced service.
  model::FileLookup read = {};
  /// The files belong to this stack of a cluster. The pointer is null if they were read without one.
  const model::StackSource* source = nullptr;
};

struct PreparedRecipe {
  /// `findings` lists the errors of files that are not valid YAML. If there are any, no other field is set.
  std::vector<text::Finding> findings;
  /// `refusal` says why the request cannot be carried out. The text is empty if it can.
  std::string refusal;
  /// Clients reach the new service under this name.
  std::string service;
  /// These files define the old service.
  std::vector<std::string> found_in;
  /// `written` holds the texts of the generated files, and notes for the user. It is empty after a refusal.
  recipes::WrittenRecipe written;
  /// If true, the recipe's services run only on nodes that have certain labels.
  bool needs_labels = false;
};

/// Generates the files of the recipe in memory.
PreparedRecipe prepare_recipe(const RecipeRequest& request);

/// Works like prepare_recipe for each pair of a service name and a recipe name, and returns the results in the same
/// order. The files must define these services.
std::vector<PreparedRecipe> prepare_recipes(
    const std::vector<std::pair<std::string, std::string>>& files, const model::FileLookup& read,
    const std::vector<std::pair<std::string, std::string>>& services_and_recipes,
    const model::StackSource* source = nullptr);

}  // namespace planner::pipeline
