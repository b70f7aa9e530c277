#pragma once
// Generates the small, commented example spec (the TOML description of a cluster) that `swarmplan init` writes. Unless
// the spec refers to a user's compose file, `swarmplan lint` finds nothing wrong with it.
#include <string>
#include <string_view>
#include <vector>

namespace planner::reference {

/// The first line of the spec points editors to this JSON Schema file, which `init` writes beside the spec.
inline constexpr std::string_view kStarterSchemaFile = "cluster.schema.json";

/// Describes the folder in which the spec is created.
struct StarterFolder {
  /// With a compose file, the stack's name is derived from the folder's name.
  std::string name = {};
  /// The list has the folder's compose file and then its recipes, or is empty.
  std::vector<std::string> compose_files = {};
  /// The folder contains a .env file.
  bool has_dot_env = false;
  /// A service of the compose file runs only on managers, so the managers must not be drained.
  bool needs_active_managers = false;
};

/// Returns the TOML text of the spec.
std::string starter_spec(const StarterFolder& folder);

}  // namespace planner::reference
