#pragma once
// Finds the lines with which the scripts, CI files and manuals of a repository deploy its stacks, or start it with
// `docker compose up`. They are read as text.
#include <optional>
#include <string>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/base/text/sources.hpp"
#include "planner/commands/lint/compose_command.hpp"

namespace planner::lint {

struct DeployLine {
  std::string script;
  int line = 0;
  std::string section = {};               // as in ScriptLine
  std::vector<std::string> files = {};    // Their paths begin in the top folder. The list is empty if one is not known.
  std::string stack = {};                 // The name is empty if the text does not show it.
  std::string name_variable = {};         // The files use this variable, which holds that name.
  bool is_exact = true;                   // Otherwise only the end of a path fits, as for a copy on a server.
  bool is_name_certain = true;            // Otherwise it is a default that an env file may override.
  bool has_relative_paths = false;        // Its files may have paths that begin in the folder of the first one.
  bool is_rendered = false;               // Docker gets the output of a `config` command for these files.
  bool by_compose = false;                // Compose reads the files.
  bool has_default_files = false;         // Compose finds them by itself.
  std::vector<std::string> outputs = {};  // These files of the repository hold that output.
  /// It is set for `docker compose up`. The paths of its env files begin in the top folder. So does its project folder,
  /// which is empty if it is that of the first file.
  std::optional<ComposeCommand> up = {};

  /// Returns "Makefile:3".
  std::string place() const { return script + ":" + std::to_string(line); }
  std::string place_of_name() const { return is_name_certain && !stack.empty() ? place() : ""; }
  bool is_in_manual() const { return script.ends_with(".md"); }
};

/// Searches both `scripts` and `yaml_files`. The files of a line must be among `yaml_files`, and `read` reads its env
/// files. Without `follows_compose`, a line that deploys the output of `docker compose config` has that output as its
/// file. COMPOSE_FILE in the .env of the top folder counts as a line of that file.
std::vector<DeployLine> find_deploy_lines(const text::Sources& scripts, const text::Sources& yaml_files,
                                          const model::FileLookup& read, bool follows_compose);

}  // namespace planner::lint
